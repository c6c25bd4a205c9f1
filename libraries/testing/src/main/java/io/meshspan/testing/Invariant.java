package io.meshspan.testing;

import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
  private final List<String> key;
  private final Predicate<SpanData> isComparable;
  private final Predicate<SpanData> hasValue;

  private enum Type {
    UNIQUE("has more than one value"),
    CONVERGES("has not converged"),
    NEVER_DECREASES("has decreased"),
    NEVER_DECREASES_DURABLY("has decreased");

    final String violation;

    Type(String violation) {
      this.violation = violation;
    }
  }

  private Invariant(Type type, String rule, String span, String attribute) {
    this.type = type;
    this.rule = rule;
    this.span = span;
    this.attribute = attribute;
    this.key = List.of();
    this.isComparable = each -> matches(span, each.getName());
    this.hasValue = each -> !text(each, attribute).isEmpty();
  }

  private Invariant(
      Invariant base,
      List<String> moreKeys,
      Predicate<SpanData> isComparable,
      Predicate<SpanData> hasValue) {
    this.type = base.type;
    this.rule = base.rule;
    this.span = base.span;
    this.attribute = base.attribute;
    this.key = Stream.concat(base.key.stream(), moreKeys.stream()).toList();
    this.isComparable = base.isComparable.and(isComparable);
    this.hasValue = base.hasValue.and(hasValue);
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
   * @param isDurable whether this also holds across a node's {@code mesh.node_start}
   */
  public static Invariant neverDecreases(
      String rule, String span, String attribute, boolean isDurable) {
    return new Invariant(
        isDurable ? Type.NEVER_DECREASES_DURABLY : Type.NEVER_DECREASES, rule, span, attribute);
  }

  /** Compares only spans with an equal value of this attribute, and skips those without it. */
  public Invariant per(String name) {
    return new Invariant(this, List.of(name), each -> !text(each, name).isEmpty(), any -> true);
  }

  /** Like {@link #per}, but spans without the attribute form a group too. */
  public Invariant group(String name) {
    return new Invariant(this, List.of(name), any -> true, any -> true);
  }

  /** Compares only spans of this kind. */
  public Invariant ofKind(SpanKind kind) {
    return new Invariant(this, List.of(), each -> each.getKind() == kind, any -> true);
  }

  /** A span has a value only if this attribute matches; {@code *} stands for any text. */
  public Invariant where(String name, String pattern) {
    return new Invariant(this, List.of(), any -> true, each -> matches(pattern, text(each, name)));
  }

  /** The opposite of {@link #where}. */
  public Invariant unless(String name, String pattern) {
    return new Invariant(this, List.of(), any -> true, each -> !matches(pattern, text(each, name)));
  }

  /** For example {@code raft.status with raft.term}. */
  String input() {
    return span + " with " + attribute;
  }

  boolean hasValuesIn(List<SpanData> all) {
    return all.stream().anyMatch(isComparable.and(hasValue));
  }

  /** Describes the first violation. */
  Optional<String> violationIn(List<SpanData> all) {
    Map<List<String>, List<SpanData>> byKey = new LinkedHashMap<>();
    all.stream()
        .filter(isComparable)
        .sorted(Comparator.comparingLong(SpanData::getEndEpochNanos))
        .forEach(each -> byKey.computeIfAbsent(keyOf(each), any -> new ArrayList<>()).add(each));
    return byKey.values().stream()
        .map(spans -> conflictIn(spans, all))
        .filter(conflict -> !conflict.isEmpty())
        .findFirst()
        .map(
            conflict ->
                String.format(
                        "The invariant %s is violated: %s %s", rule, attribute, type.violation)
                    + Report.list(conflict, SpanText::of));
  }

  private List<String> keyOf(SpanData each) {
    return key.stream().map(name -> text(each, name)).toList();
  }

  private List<SpanData> conflictIn(List<SpanData> spans, List<SpanData> all) {
    Map<String, SpanData> found = new LinkedHashMap<>();
    if (type == Type.UNIQUE) {
      spans.stream().filter(hasValue).forEach(it -> found.putIfAbsent(text(it, attribute), it));
      return found.size() > 1 ? List.copyOf(found.values()) : List.of();
    }
    if (type == Type.CONVERGES) {
      spans.forEach(each -> found.put(requireNode(each), each));
      List<SpanData> last =
          found.values().stream()
              .filter(each -> hasValue.test(each) && !hasEvent(all, "mesh.node_stop", each, each))
              .toList();
      return last.stream().map(it -> text(it, attribute)).distinct().count() > 1 ? last : List.of();
    }
    for (SpanData each : spans.stream().filter(hasValue).toList()) {
      SpanData peak = found.getOrDefault(requireNode(each), each);
      double change = number(each) - number(peak);
      if (peak.equals(each)
          || change > 0
          || (type == Type.NEVER_DECREASES && hasEvent(all, "mesh.node_start", peak, each))) {
        found.put(requireNode(each), each);
      } else if (change < 0 && each.getStartEpochNanos() >= peak.getEndEpochNanos()) {
        return List.of(peak, each);
      }
    }
    return List.of();
  }

  /** Whether a node has such a span after one of its spans, and before another if they differ. */
  private static boolean hasEvent(List<SpanData> all, String name, SpanData from, SpanData until) {
    return all.stream()
        .filter(each -> each.getName().equals(name) && nodeOf(each).equals(nodeOf(from)))
        .mapToLong(SpanData::getStartEpochNanos)
        .anyMatch(
            time ->
                time >= from.getEndEpochNanos()
                    && (from.equals(until) || time <= until.getEndEpochNanos()));
  }

  private String requireNode(SpanData each) {
    if (nodeOf(each).isEmpty()) {
      throw new AssertionError(
          String.format(
              "The invariant %s compares nodes, but this span names none. Set its nodeId:%n  %s",
              rule, SpanText.of(each)));
    }
    return nodeOf(each);
  }

  private static String nodeOf(SpanData each) {
    return Stream.of("mesh.node.id", "mesh.member.id", "service.instance.id")
        .map(name -> text(each, name))
        .filter(id -> !id.isEmpty())
        .findFirst()
        .orElse("");
  }

  private double number(SpanData each) {
    return Double.parseDouble(text(each, attribute));
  }

  /** Reads the span's attribute, else its resource's; "" if both lack it. Lists are sorted. */
  private static String text(SpanData each, String name) {
    return Stream.of(each.getAttributes(), each.getResource().getAttributes())
        .flatMap(attributes -> attributes.asMap().entrySet().stream())
        .filter(entry -> entry.getKey().getKey().equals(name))
        .map(
            entry ->
                entry.getValue() instanceof List<?> list
                    ? list.stream().map(String::valueOf).sorted().collect(Collectors.joining(", "))
                    : entry.getValue().toString())
        .findFirst()
        .orElse(
            name.equals("status")
                ? each.getStatus().getStatusCode().name().toLowerCase(Locale.ROOT)
                : "");
  }

  private static boolean matches(String pattern, String text) {
    return !text.isEmpty()
        && text.matches("(?s)" + Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
  }
}
