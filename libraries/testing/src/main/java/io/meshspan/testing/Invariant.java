package io.meshspan.testing;

import static io.meshspan.testing.OrderedSpans.text;

import io.meshspan.diagram.Violation;
import io.meshspan.testing.OrderedSpans.Reading;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A comparison of one attribute between spans. A family's {@code satisfiesInvariants()} builds
 * these from its YAML file. Immutable.
 *
 * <p>A span's node is its {@code mesh.node.id} or {@code mesh.member.id}, else that of its
 * resource, or the resource's {@code service.instance.id}. All spans count as one cluster's.
 */
public final class Invariant {
  private final Type type;
  private final String rule;
  private final String span;
  private final String attribute;
  private final List<Consumer<Options>> changes = new ArrayList<>();

  private enum Type {
    UNIQUE("has more than one value"),
    CONVERGES("has not converged"),
    NEVER_DECREASES("has decreased"),
    NEVER_STALE("is older than in a call that had ended before");

    final String violation;

    Type(String violation) {
      this.violation = violation;
    }
  }

  /** What the methods have chosen. Absent names are "", and times are in nanoseconds. */
  private static final class Options {
    final List<String> group = new ArrayList<>();
    final List<String> per = new ArrayList<>();
    Predicate<SpanData> isComparable = any -> true;
    Predicate<SpanData> hasValue = any -> true;
    Predicate<SpanData> isWrite = any -> false;
    String members = "";
    String same = "";
    long limit = Long.MAX_VALUE;
    long gap = Long.MAX_VALUE;
    boolean isRising;
    boolean isDurable;
  }

  private Invariant(Type type, String rule, String span, String attribute) {
    this.type = type;
    this.rule = rule;
    this.span = span;
    this.attribute = attribute;
  }

  private Invariant with(Consumer<Options> change) {
    Invariant copy = new Invariant(type, rule, span, attribute);
    copy.changes.addAll(changes);
    copy.changes.add(change);
    return copy;
  }

  /** All spans with this name have the same value. A failure names the rule. */
  public static Invariant unique(String rule, String span, String attribute) {
    return new Invariant(Type.UNIQUE, rule, span, attribute);
  }

  /** The last spans of all nodes have the same value, except those of stopped nodes. */
  public static Invariant converges(String rule, String span, String attribute) {
    return new Invariant(Type.CONVERGES, rule, span, attribute);
  }

  /**
   * No node reports a lower number than before.
   *
   * @param isDurable whether this also holds across a node's restart
   */
  public static Invariant neverDecreases(
      String rule, String span, String attribute, boolean isDurable) {
    return new Invariant(Type.NEVER_DECREASES, rule, span, attribute)
        .with(it -> it.isDurable = isDurable);
  }

  /** No span has a lower number than one that had ended before it began, on any node. */
  public static Invariant neverStale(String rule, String span, String attribute) {
    return new Invariant(Type.NEVER_STALE, rule, span, attribute);
  }

  /**
   * For {@link #neverStale}: a span is a write if this attribute matches. No two share a number.
   */
  public Invariant writes(String name, String pattern) {
    return with(it -> it.isWrite = it.isWrite.or(matching(name, pattern)));
  }

  /** Compares only spans with an equal value of this attribute, and skips those without it. */
  public Invariant per(String name) {
    return with(it -> it.per.add(name));
  }

  /** Like {@link #per}, but spans without the attribute form a group too. */
  public Invariant group(String name) {
    return with(it -> it.group.add(name));
  }

  /** Compares only spans of this kind. */
  public Invariant ofKind(SpanKind kind) {
    return with(it -> it.isComparable = it.isComparable.and(each -> each.getKind() == kind));
  }

  /** A span has a value only if this attribute matches; {@code *} stands for any text. */
  public Invariant where(String name, String pattern) {
    return with(it -> it.hasValue = it.hasValue.and(matching(name, pattern)));
  }

  /** The opposite of {@link #where}. */
  public Invariant unless(String name, String pattern) {
    return with(it -> it.hasValue = it.hasValue.and(matching(name, pattern).negate()));
  }

  /** A span has no value if this list names other nodes, but not its own. */
  public Invariant members(String name) {
    return with(it -> it.members = name);
  }

  /** For {@link #unique}: the key only grows within a run, and runs are not compared. */
  public Invariant rising() {
    return with(it -> it.isRising = true);
  }

  /**
   * For {@link #converges}: also before the end, no node keeps its value for {@code limit} while
   * another reports only different ones.
   *
   * @param gap a longer time between two spans of a node restarts the time, as its restart does
   */
  public Invariant within(Duration limit, Duration gap) {
    return with(it -> it.limit = limit.toNanos()).with(it -> it.gap = gap.toNanos());
  }

  /** A change of this attribute, such as a term, restarts the time of {@link #within}. */
  public Invariant same(String name) {
    return with(it -> it.same = name);
  }

  /** For example {@code term-regression (no raft.status with raft.term has ended)}. */
  String input() {
    return rule + " (no " + span + " with " + attribute + " has ended)";
  }

  /**
   * Describes the first violation.
   *
   * @param onSkipped receives this invariant if no span has a value
   */
  Optional<Failure> violationIn(OrderedSpans spans, Consumer<Invariant> onSkipped) {
    Options options = new Options();
    changes.forEach(each -> each.accept(options));

    List<Reading> all =
        spans
            .named(wildcard(span))
            .filter(options.isComparable)
            .map(each -> read(each, options, spans))
            .filter(each -> !each.per().contains(""))
            .toList();
    if (all.stream().allMatch(each -> each.value().isEmpty())) {
      onSkipped.accept(this);
    }
    return Comparisons.groups(all, Reading::group).stream()
        .flatMap(each -> (options.isRising ? Comparisons.runs(each) : List.of(each)).stream())
        .flatMap(each -> Comparisons.groups(each, Reading::per).stream())
        .map(
            each ->
                switch (type) {
                  case UNIQUE -> Comparisons.different(each);
                  case CONVERGES -> Comparisons.diverged(each, options.limit, options.gap, spans);
                  case NEVER_DECREASES -> Comparisons.decreased(each, options.isDurable);
                  case NEVER_STALE -> Comparisons.stale(each, options.isWrite);
                })
        .filter(conflict -> !conflict.isEmpty())
        .findFirst()
        .map(
            conflict ->
                new Failure(
                    String.format(
                            "The invariant %s is violated: %s %s", rule, attribute, type.violation)
                        + Report.list(conflict, it -> SpanText.withOrigin(it.span())),
                    Optional.of(
                        new Violation(
                            conflict.stream()
                                .map(it -> FailureFiles.idOf(it.span().getSpanContext()))
                                .collect(Collectors.toSet()),
                            attribute,
                            options.per,
                            options.group))));
  }

  private Reading read(SpanData each, Options options, OrderedSpans spans) {
    boolean isOutsider = spans.isOutsider(each, options.members);
    boolean hasValue = options.hasValue.test(each) && !isOutsider;
    String value = hasValue ? text(each, attribute) : "";
    String node = OrderedSpans.nodeOf(each);
    if (node.isEmpty()
        && (type == Type.CONVERGES || (type == Type.NEVER_DECREASES && !value.isEmpty()))) {
      throw new AssertionError(
          String.format(
              "The invariant %s compares nodes, but this span names none. Set its nodeId:%n  %s",
              rule, SpanText.of(each)));
    }
    return new Reading(
        each,
        node,
        options.group.stream().map(name -> text(each, name)).toList(),
        options.per.stream().map(name -> text(each, name)).toList(),
        value,
        type == Type.UNIQUE ? "" : spans.processOf(node, each) + " " + text(each, options.same),
        isOutsider);
  }

  private static Predicate<SpanData> matching(String name, String pattern) {
    Predicate<String> matches = wildcard(pattern).asMatchPredicate().and(it -> !it.isEmpty());
    return each -> matches.test(text(each, name));
  }

  private static Pattern wildcard(String pattern) {
    return Pattern.compile("(?s)" + Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
  }
}
