package io.meshspan.query.changes;

import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.runtime.Amounts;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.changes.Change.Chart;
import io.meshspan.query.changes.ChangeScan.Source;
import io.meshspan.query.changes.Examples.Choice;
import io.meshspan.query.changes.Examples.Example;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.CallTarget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the shifts of operations. One that follows from another is a part of that one's line.
 */
final class OperationChanges {
  /** More shifts than this have too few examples each, and would not fit into a report. */
  private static final int MAX_SHIFTS = 200;

  private static final int MAX_NAMED = 3;

  /**
   * On a busy host, a protocol's spans take up to this many seconds, or this many times as long.
   */
  private static final double NOTICEABLE = 0.075;

  private static final double MUCH_SLOWER = 10;

  private final ChangeScan scan;
  private final Window window;
  private final Collection<Operation> operations;
  private final Map<Shift, Choice> choices;

  private OperationChanges(
      ChangeScan scan, Collection<Operation> operations, Map<Shift, Choice> choices) {
    this.operations = operations;
    this.scan = scan;
    this.choices = choices;
    window = scan.window;
  }

  static void report(ChangeScan scan, OperationScan reader, Collection<Operation> operations) {
    List<Shift> shifts = new ArrayList<>();
    for (Operation operation : operations) {
      List<Shift> own = Shift.of(operation, scan.window);
      scan.observed(Source.OPERATIONS, own.isEmpty() ? 1 : 0);
      own.stream()
          .filter(each -> !isReportedElsewhere(each, scan) && !isPartOfFailure(each, own))
          .forEach(shifts::add);
    }
    // New operations can be numerous, and must not displace failures.
    shifts.sort(
        Comparator.comparing((Shift it) -> it.type == ChangeType.NEW)
            .thenComparing(it -> it.type)
            .thenComparingInt(it -> it.stretch.from()));
    if (!scan.hasRoom(shifts.size() - 1, MAX_SHIFTS, "operations")) {
      shifts.subList(MAX_SHIFTS, shifts.size()).clear();
    }
    new OperationChanges(scan, operations, Examples.of(scan, reader, shifts)).report();
  }

  /**
   * A typed span has its own line, or stopped with an earlier change of roles. All operations of a
   * new service are new.
   */
  private static boolean isReportedElsewhere(Shift shift, ChangeScan scan) {
    Operation.Key key = shift.operation.key;
    if (shift.type == ChangeType.STOPPED && scan.declarations.isTyped(key.name())) {
      return scan.window.timeOf(shift.stretch.from()) < scan.window.start - Window.MIN_DATA;
    }
    return shift.type == ChangeType.NEW
        && (scan.declarations.isTyped(key.name())
            || scan.nodes().stream()
                .noneMatch(
                    it -> it.service().equals(key.service()) && it.firstAt < scan.window.start));
  }

  /** A few spans that only just succeed add nothing to many that fail. */
  private static boolean isPartOfFailure(Shift shift, List<Shift> ofOperation) {
    return shift.type == ChangeType.SLOWER
        && ofOperation.stream()
            .anyMatch(
                it ->
                    it.type == ChangeType.FAILING
                        && it.stretch.from() <= shift.stretch.from() + 2
                        && it.stretch.sum(it.errors()) > 2 * shift.stretch.sum(shift.series.slow));
  }

  private void report() {
    Map<Shift, List<Shift>> followers = ChangeScan.grouped(choices.keySet().stream(), this::rootOf);
    Map<Shift, ShiftReason> reasons =
        followers.keySet().stream()
            .collect(
                Collectors.toMap(
                    it -> it,
                    it -> ShiftReason.of(it, choices.get(it).shifted, scan.declarations)));
    Map<Object, List<Shift>> alike =
        ChangeScan.grouped(
            followers.keySet().stream().sorted(Comparator.comparingLong(this::onset)),
            it -> it.isDegradation() ? sameAs(it, reasons.get(it)) : it);
    for (List<Shift> same : alike.values()) {
      List<Shift> others = new ArrayList<>();
      same.forEach(each -> others.addAll(followers.get(each)));
      others.removeAll(same);
      report(same, reasons.get(same.get(0)), others);
    }
  }

  /** Equal for the shifts that are one line. A protocol's spans differ in their peers. */
  private List<Object> sameAs(Shift shift, ShiftReason reason) {
    Operation.Key key = shift.operation.key;
    if (!scan.declarations.isTyped(key.name())) {
      return List.of(
          shift.type, key.service(), reason.key().isEmpty() ? key.subject() : reason.key());
    }
    return List.of(
        shift.type,
        key.name(),
        reason.key(),
        shift.type == ChangeType.SLOWER ? Math.getExponent(meanOf(shift)) >> 1 : 0);
  }

  /** Follows the origin that most examples have. Of a cycle, the first shift is the root. */
  private Shift rootOf(Shift shift) {
    List<Shift> path = new ArrayList<>();
    for (Shift next = shift; next != null; ) {
      if (path.contains(next)) {
        List<Shift> cycle = path.subList(path.indexOf(next), path.size());
        return choices.keySet().stream().filter(cycle::contains).findFirst().orElseThrow();
      }
      path.add(next);
      List<Example> examples = choices.get(next).shifted;
      List<Shift> origins = examples.stream().flatMap(each -> each.origin().stream()).toList();
      next =
          3 * origins.size() > 2 * examples.size()
              ? ChangeScan.mostCommon(origins, each -> each)
              : null;
    }
    return path.get(path.size() - 1);
  }

  private long onset(Shift shift) {
    return shift.nodes.stream().mapToLong(node -> onset(shift, node)).min().orElseThrow();
  }

  private long onset(Shift shift, Node node) {
    long begin = window.timeOf(shift.stretch.from());
    long own = choices.get(shift).onsets.getOrDefault(node, begin);
    boolean isStanding =
        shift.type == ChangeType.DIFFERS
            || (shift.type == ChangeType.FAILING
                && shift.stretch.from() == window.first
                && 4 * window.before(shift.errors()) > window.before(shift.series.spans));
    int earlier = shift.firstStep(window);
    return isStanding
        ? Fact.STANDING
        : shift.isDrop()
            ? Math.max(own, begin - window.step)
            : earlier < shift.stretch.from() ? window.timeOf(earlier) : own;
  }

  private void report(List<Shift> same, ShiftReason reason, List<Shift> followers) {
    Shift shift = same.get(0);
    Choice choice = choices.get(shift);
    String contrast =
        shift.isDrop()
            ? ""
            : Contrast.of(choice, scan.declarations.keysOf(shift.operation.key.name()));
    String relation = shift.isDegradation() ? ". Also in its callers: " : ", with its child spans ";
    String text =
        (reason.error().isEmpty() ? "" : reason.error() + ": ")
            + title(shift)
            + figures(shift)
            + reason.text()
            + (contrast.isEmpty() ? "" : ", with " + contrast)
            + names(". Likewise: ", same.subList(1, same.size()), shift)
            + names(relation, followers, shift);
    Stretch whole = same.stream().map(it -> it.stretch).reduce(shift.stretch, Stretch::union);
    Set<Node> callers = new HashSet<>();
    followers.forEach(it -> callers.addAll(it.nodes));
    boolean hasResumed =
        new Stretch(whole.to(), window.steps).sum(shift.series.spans) > 0 || !shift.isDrop();
    Set<Node> named = new HashSet<>();
    for (Shift each : same) {
      for (Node node : each.nodes) {
        if (named.add(node)) {
          Fact fact =
              scan.add(shift.type, shift, node, onset(each, node), text)
                  .until(whole.until(window).filter(any -> hasResumed))
                  .chart(() -> chart(shift))
                  .rank(rankOf(shift, onset(each, node)))
                  .source(shift.operation.key.name())
                  .weight(weightOf(shift, reason) + Math.log1p(followers.size()));
          fact.callers = callers;
          fact.isOutage = isOutage(each);
          fact.callees = calleeOf(shift).map(scan::replicasOf).orElse(List.of());
          reason
              .example()
              .or(() -> choice.shifted.stream().findFirst())
              .ifPresent(it -> fact.example(it.span().traceId(), reason.stack()));
        }
      }
    }
  }

  /** A protocol's spans fail for as long as a peer is down, so they do not count. */
  private boolean isOutage(Shift shift) {
    return shift.outcome == SpanOutcome.FAILURE
        && !scan.declarations.isTyped(shift.operation.key.name())
        && shift.stretch.length() * window.step > Stories.SLACK + window.step
        && 10 * shift.stretch.sum(shift.errors()) >= shift.stretch.sum(shift.series.spans);
  }

  private Rank rankOf(Shift shift, long onset) {
    Operation.Key key = shift.operation.key;
    boolean isTyped = scan.declarations.isTyped(key.name());
    // The cause is beyond a call that no span shows, such as one to a database.
    Rank harm =
        key.kind() == SpanKind.CLIENT && !isTyped && calleeOf(shift).isEmpty()
            ? Rank.CAUSE
            : Rank.HARM;
    return switch (shift.type) {
      case FAILING -> {
        double errors = shift.stretch.sum(shift.errors());
        boolean isFew =
            errors < Shift.MIN_NEW_SPANS
                && 10 * errors < new Stretch(window.first, window.steps).sum(shift.series.spans);
        boolean isOld =
            onset == Fact.STANDING
                && Shift.errorShare(shift.series, shift.outcome, window)
                    > 0.9 * errors / shift.stretch.sum(shift.series.spans);
        yield isFew || isOld ? Rank.MINOR : shift.outcome == SpanOutcome.FAILURE ? harm : Rank.SIGN;
      }
      case SLOWER ->
          !isTyped
              ? harm
              : meanOf(shift) < NOTICEABLE
                  ? Rank.MINOR
                  : slowdownOf(shift) < MUCH_SLOWER ? Rank.SIGN : harm;
      // A protocol's rates follow its roles. A job or a consumer has no caller that could explain
      // it.
      case STOPPED ->
          isTyped || hasMoved(shift)
              ? Rank.MINOR
              : key.kind() == SpanKind.INTERNAL || key.kind() == SpanKind.CONSUMER
                  ? Rank.CAUSE
                  : Rank.HARM;
      case FEWER -> isTyped || hasMoved(shift) ? Rank.MINOR : Rank.SIGN;
      default -> shift.type.rank;
    };
  }

  /**
   * Whether another member has taken the work over, as a new leader does, or other replicas still
   * get such requests.
   */
  private boolean hasMoved(Shift shift) {
    Operation.Key key = shift.operation.key;
    boolean isRequest = key.kind() == SpanKind.SERVER || key.kind() == SpanKind.CLIENT;
    Stretch before = new Stretch(0, shift.stretch.from());
    return operations.stream()
        .filter(it -> it.key.name().equals(key.name()) && it.key.mesh().equals(key.mesh()))
        .flatMap(it -> it.nodes.entrySet().stream())
        .filter(it -> !shift.nodes.contains(it.getKey()))
        .anyMatch(
            it -> {
              double now = shift.stretch.sum(it.getValue().spans);
              return it.getKey().isMember
                  ? before.sum(it.getValue().spans) < now
                  : isRequest && now > 0 && shift.operation.nodes.containsValue(it.getValue());
            });
  }

  private double weightOf(Shift shift, ShiftReason reason) {
    double size =
        shift.type == ChangeType.FAILING
            ? shift.stretch.sum(shift.errors())
            : shift.type == ChangeType.SLOWER ? slowdownOf(shift) : 1;
    return Math.log10(Math.max(1, size))
        + (reason.key().isEmpty() ? 0 : 2)
        + (shift.operation.key.kind() == SpanKind.CLIENT ? 0 : 0.5);
  }

  /** In seconds. */
  private static double meanOf(Shift shift) {
    return shift.stretch.sum(shift.series.seconds) / shift.stretch.sum(shift.series.spans);
  }

  private double slowdownOf(Shift shift) {
    return meanOf(shift) / Shift.usualSeconds(usualOf(shift), window);
  }

  /** A new node has no baseline of its own. */
  private Operation.Series usualOf(Shift shift) {
    return window.before(shift.series.spans) > 0
        ? shift.series
        : shift.operation.sum(shift.operation.nodes.keySet());
  }

  private Stream<Example> examplesOf(Shift shift) {
    return Stream.concat(choices.get(shift).shifted.stream(), choices.get(shift).usual.stream());
  }

  private Optional<Node> calleeOf(Shift shift) {
    return examplesOf(shift)
        .filter(any -> !scan.declarations.isTyped(shift.operation.key.name()))
        .flatMap(it -> it.callee().stream())
        .findFirst();
  }

  /** A call has the name of its service or database, rather than its address. */
  private String title(Shift shift) {
    Operation.Key key = shift.operation.key;
    String subject =
        calleeOf(shift)
            .map(Node::service)
            .or(
                () ->
                    examplesOf(shift)
                        .flatMap(it -> CallTarget.of(it.span()).stream())
                        .filter(it -> it.type() == CallTarget.Type.DATABASE)
                        .map(it -> it.name().replace(it.address(), "").strip())
                        .findFirst())
            .map(it -> "to " + it)
            .orElse(key.subject());
    String name = scan.declarations.isTyped(key.name()) ? Words.of(key.name()) : key.name();
    return CodeNames.line(name + " " + subject, 160);
  }

  private String names(String prefix, List<Shift> shifts, Shift lead) {
    // A call from a client is the same as its server's span.
    boolean hasServers = shifts.stream().anyMatch(it -> it.operation.key.kind() != SpanKind.CLIENT);
    List<String> names =
        shifts.stream()
            .filter(
                it -> !hasServers || lead.isDrop() || it.operation.key.kind() != SpanKind.CLIENT)
            .map(
                it ->
                    title(it)
                        + (it.operation.key.service().equals(lead.operation.key.service())
                                || it.operation.key.name().equals(lead.operation.key.name())
                            ? ""
                            : " of " + CodeNames.line(it.operation.key.service(), 60)))
            .distinct()
            .filter(it -> !it.equals(title(lead)))
            .toList();
    return names.isEmpty() ? "" : prefix + Words.list(names, MAX_NAMED, ", ");
  }

  private String figures(Shift shift) {
    Operation.Series series = shift.series;
    Operation.Series all = shift.operation.sum(shift.operation.nodes.keySet());
    Operation.Series usual = usualOf(shift);
    double spans = shift.stretch.sum(series.spans);
    double seconds = shift.stretch.sum(series.seconds);
    long period = Stretch.periodOf(series.spans, window) * window.step;
    String ofAll = " of " + Amounts.number(spans);
    return switch (shift.type) {
      case FAILING ->
          (shift.outcome == SpanOutcome.FAILURE ? " failed " : " was rejected ")
              + (spans == 1
                  ? "once"
                  : Amounts.number(shift.stretch.sum(shift.errors())) + ofAll + " times")
              + (window.before(usual.errors(shift.outcome)) == 0
                  ? ""
                  : " (before: "
                      + Amounts.percent(Shift.errorShare(usual, shift.outcome, window))
                      + ")");
      case SLOWER ->
          ": %s → %s on average, %s%s slow"
              .formatted(
                  Amounts.seconds(Shift.usualSeconds(usual, window)),
                  Amounts.seconds(seconds / spans),
                  Amounts.number(shift.stretch.sum(series.slow)),
                  ofAll);
      case DIFFERS ->
          " takes %s on average, but %s on peers"
              .formatted(
                  Amounts.seconds(seconds / spans),
                  Amounts.seconds(
                      (shift.stretch.sum(all.seconds) - seconds)
                          / (shift.stretch.sum(all.spans) - spans)));
      case NEW ->
          ", " + Words.times(spans) + ", " + Amounts.seconds(seconds / spans) + " on average";
      default ->
          shift.type == ChangeType.STOPPED && period > 0
              ? ": ran every %s, but not for %s"
                  .formatted(
                      Words.duration(period), Words.duration(shift.stretch.length() * window.step))
              : ": %s/s → %s/s"
                  .formatted(
                      Amounts.number(Shift.usualRate(series, window)),
                      Amounts.number(spans / window.seconds(shift.stretch.length())));
    };
  }

  private Chart chart(Shift shift) {
    Operation.Series series = shift.series;
    return switch (shift.type) {
      case FAILING ->
          window.chart(
              shift.outcome == SpanOutcome.FAILURE ? "% failed" : "% rejected",
              i -> 100 * shift.errors()[i] / series.spans[i]);
      case SLOWER, DIFFERS ->
          window.chart("ms on average", i -> 1000 * series.seconds[i] / series.spans[i]);
      default -> window.rateChart("spans", series.spans);
    };
  }
}
