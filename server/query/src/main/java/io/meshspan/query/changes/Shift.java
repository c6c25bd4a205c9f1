package io.meshspan.query.changes;

import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.runtime.Launch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A stretch in which an operation fails, is slow, or has another rate, on some of its nodes. */
final class Shift {
  /** A log-likelihood ratio with a false-positive rate of about 1 in 8,000. */
  private static final double MIN_SCORE = 9;

  /** The scores look for these multiples of the baseline, and find about half of them too. */
  private static final double FAILURE_FACTOR = 5;

  private static final double SLOW_FACTOR = 6;
  private static final double MORE_FACTOR = 4;
  private static final double FEWER_FACTOR = 0.15;

  /** The share of spans that may fail in any operation. */
  private static final double MIN_FAILED_SHARE = 0.004;

  /** The share that may be slow, or fail in an operation without a baseline. */
  private static final double UNUSUAL_SHARE = 0.04;

  /** This many failures are a change for an operation that had none. */
  private static final int MIN_FAILURES = 3;

  /** A shorter slowdown is transient, unless it goes on, or its spans take this long. */
  private static final double MIN_SECONDS = 10;

  private static final double LONG_SPAN_SECONDS = 1;

  /** An operation has stopped after this many of its longest gaps in the baseline. */
  private static final int GAP_FACTOR = 3;

  /** A rare operation is missing from many baselines, so a new one needs this many spans. */
  static final int MIN_NEW_SPANS = 8;

  /** A node differs if its spans take this many times as long as those of any peer. */
  private static final double PEER_FACTOR = 4;

  private static final double MIN_PEER_SECONDS = 0.02;
  private static final int MIN_PEER_SPANS = 20;

  private record Test(ChangeType type, SpanOutcome outcome) {
    Test(ChangeType type) {
      this(type, SpanOutcome.SUCCESS);
    }
  }

  /** Client errors are a change too. They have their own test, since many would hide failures. */
  private static final List<Test> TESTS =
      List.of(
          new Test(ChangeType.FAILING, SpanOutcome.FAILURE),
          new Test(ChangeType.FAILING, SpanOutcome.CLIENT_ERROR),
          new Test(ChangeType.SLOWER),
          new Test(ChangeType.NEW),
          new Test(ChangeType.MORE),
          new Test(ChangeType.STOPPED),
          new Test(ChangeType.FEWER));

  final ChangeType type;

  /** The errors that a failing operation has more of; SUCCESS for other types. */
  final SpanOutcome outcome;

  final Operation operation;
  final List<Node> nodes;
  final Stretch stretch;

  /** The sums of the nodes. */
  final Operation.Series series;

  private Shift(Test test, Operation operation, List<Node> nodes, Stretch stretch) {
    type = test.type();
    outcome = test.outcome();
    this.operation = operation;
    this.nodes = nodes;
    this.stretch = stretch;
    series = operation.sum(nodes);
  }

  /** Tests the sum of all nodes first, which has the most spans, and then each node. */
  static List<Shift> of(Operation operation, Window window) {
    Operation.Series all = operation.sum(operation.nodes.keySet());
    List<Shift> shifts = new ArrayList<>();
    for (Test test : TESTS) {
      ChangeType type = test.type();
      if (type == ChangeType.FEWER
          && shifts.stream().anyMatch(it -> it.type == ChangeType.STOPPED)) {
        continue;
      }
      Optional<Stretch> overall = find(test, all, all, window);
      Map<Node, Stretch> found = new LinkedHashMap<>();
      operation.nodes.forEach(
          (node, own) ->
              (overall.isPresent() || operation.nodes.size() == 1
                      ? overall.filter(it -> takesPart(test, own, all, it, window))
                      : find(test, own, all, window))
                  .filter(it -> !isDrop(type) || !isAway(node, it, own, window))
                  .ifPresent(it -> found.put(node, it)));
      found.values().stream()
          .reduce(Stretch::union)
          .ifPresent(it -> shifts.add(new Shift(test, operation, List.copyOf(found.keySet()), it)));
    }
    if (shifts.isEmpty()) {
      standing(operation, window).ifPresent(shifts::add);
    }
    return shifts;
  }

  /** A node that does not run has a line of its own, and none for its rates. */
  private static boolean isAway(Node node, Stretch stretch, Operation.Series own, Window window) {
    long middle = window.timeOf((stretch.from() + stretch.to()) / 2);
    return node.isAbsentAt(window.timeOf(stretch.from() + 1), Launch.STARTING / 2)
        || node.isAbsentAt(middle, 0)
        || (node.lastAt() < middle && Stretch.periodOf(own.spans, window) == 0);
  }

  private static Optional<Stretch> find(
      Test test, Operation.Series own, Operation.Series all, Window window) {
    Stretch range = new Stretch(window.first, window.steps);
    // A span arrives after its end, so the last steps lack the long ones.
    double longest = all.quantile(Operation.SLOW_QUANTILE);
    int settled =
        window.settled - (Double.isFinite(longest) ? (int) (longest / (double) window.step) : 0);
    return switch (test.type()) {
      case FAILING -> failing(test.outcome(), own, all, range, window);
      case SLOWER ->
          Stretch.shifted(
                  range, own.slow, i -> UNUSUAL_SHARE * own.spans[i], SLOW_FACTOR, MIN_SCORE)
              .filter(it -> isSlow(own, all, it, window))
              .or(() -> longSpans(own, all, window));
      case NEW ->
          Optional.of(range)
              .filter(it -> window.before(all.spans) == 0 && own.equals(all))
              .filter(
                  it -> it.sum(own.spans) >= MIN_NEW_SPANS || it.sum(own.seconds) >= MIN_SECONDS);
      case STOPPED ->
          Stretch.gaps(window, own.spans, GAP_FACTOR, settled)
              .filter(
                  it ->
                      window.isShortlyBefore(
                          window.timeOf(
                              it.from() + Math.max(1, Stretch.periodOf(own.spans, window)))))
              .max(
                  Comparator.comparing((Stretch it) -> it.to() == settled)
                      .thenComparing(Stretch::length));
      default ->
          rate(
              own.spans,
              test.type() == ChangeType.MORE ? MORE_FACTOR : FEWER_FACTOR,
              window,
              settled);
    };
  }

  private static Optional<Stretch> failing(
      SpanOutcome outcome,
      Operation.Series own,
      Operation.Series all,
      Stretch range,
      Window window) {
    // A node with few spans may have had none of the usual errors.
    Operation.Series usual =
        errorShare(own, outcome, window) > errorShare(all, outcome, window) ? own : all;
    double before = window.before(usual.errors(outcome));
    double spans = window.before(usual.spans);
    double share = spans == 0 ? UNUSUAL_SHARE : Math.max(MIN_FAILED_SHARE, before / spans);
    boolean isMostlyFailing = 2 * range.sum(own.errors(outcome)) >= range.sum(own.spans);
    double minScore = before > 0 ? MIN_SCORE : isMostlyFailing ? 0 : MIN_FAILURES + 1;
    return Stretch.shifted(
        range, own.errors(outcome), i -> share * own.spans[i], FAILURE_FACTOR, minScore);
  }

  /** That of the baseline; NaN without spans. */
  static double errorShare(Operation.Series series, SpanOutcome outcome, Window window) {
    return window.before(series.errors(outcome)) / window.before(series.spans);
  }

  private static boolean isSlow(
      Operation.Series own, Operation.Series all, Stretch stretch, Window window) {
    double mean = stretch.sum(own.seconds) / stretch.sum(own.spans);
    return mean > 2 * usualSeconds(window.before(own.spans) > 0 ? own : all, window)
        && (window.seconds(stretch.length() - 1) >= MIN_SECONDS
            || mean >= LONG_SPAN_SECONDS
            || stretch.to() > window.settled);
  }

  /** Few spans end while an operation hangs, so their lengths count instead. */
  private static Optional<Stretch> longSpans(
      Operation.Series own, Operation.Series all, Window window) {
    double longest =
        window
            .baselineSteps()
            .filter(i -> all.spans[i] > 0)
            .mapToDouble(i -> all.seconds[i] / all.spans[i])
            .max()
            .orElse(Double.NaN);
    return IntStream.range(window.first, window.steps)
        .filter(i -> own.slow[i] > 0)
        .filter(
            i -> own.seconds[i] / own.spans[i] > Math.max(LONG_SPAN_SECONDS, SLOW_FACTOR * longest))
        .mapToObj(i -> new Stretch(i, i + 1))
        .reduce(Stretch::union)
        .filter(it -> it.sum(own.seconds) >= MIN_SECONDS / 2 || it.sum(own.slow) > 1);
  }

  private static Optional<Stretch> rate(float[] counts, double factor, Window window, int settled) {
    double[] before = sinceFirst(counts, window);
    double mean = Arrays.stream(before).average().orElse(0);
    // A single burst is no rate from which to fall.
    if (Arrays.stream(before).filter(it -> it > 0).count() < (factor > 1 ? 1 : Stretch.MIN_EVENTS)
        || (factor < 1 && !Stretch.isSteady(before.length, window))
        || window.seconds(before.length) < MIN_SECONDS) {
      return Optional.empty();
    }
    // Requests come in bursts, which a Poisson process does not.
    double dispersion =
        Arrays.stream(before).map(it -> (it - mean) * (it - mean) / mean).average().orElseThrow();
    // The end of a burst is no drop.
    double lowest =
        IntStream.range(0, 3)
            .mapToDouble(
                i ->
                    Arrays.stream(before, i * before.length / 3, (i + 1) * before.length / 3)
                        .average()
                        .orElse(mean))
            .min()
            .orElseThrow();
    double uncertainty = 1 + 2 / Math.sqrt(mean * before.length);
    return Stretch.shifted(
            new Stretch(window.first, settled),
            counts,
            i -> factor > 1 ? mean * uncertainty : lowest / uncertainty,
            factor,
            MIN_SCORE * Math.max(1, dispersion))
        .filter(it -> window.seconds(it.length() - 1) >= MIN_SECONDS);
  }

  /** The counts of the baseline, from the first step that has any. */
  private static double[] sinceFirst(float[] counts, Window window) {
    return window.baselineSteps().mapToDouble(i -> counts[i]).dropWhile(it -> it == 0).toArray();
  }

  /** Whether a node has its part in a shift of the sum. */
  private static boolean takesPart(
      Test test, Operation.Series own, Operation.Series all, Stretch stretch, Window window) {
    double share = stretch.sum(own.spans) / stretch.sum(all.spans);
    double expected = usualRate(own, window) * window.seconds(stretch.length());
    return switch (test.type()) {
      case FAILING ->
          3 * stretch.sum(own.errors(test.outcome()))
              > share * stretch.sum(all.errors(test.outcome()));
      case SLOWER -> 3 * stretch.sum(own.slow) > share * stretch.sum(all.slow);
      case NEW, MORE -> stretch.sum(own.spans) > 1.5 * expected;
      default -> 1.5 * stretch.sum(own.spans) < expected;
    };
  }

  /** An operation that fails as it did before, or a node that is slower than its peers. */
  private static Optional<Shift> standing(Operation operation, Window window) {
    Stretch range = new Stretch(window.first, window.steps);
    Test test = TESTS.get(0);
    List<Node> failing = new ArrayList<>();
    operation.nodes.forEach(
        (node, own) -> {
          if (range.sum(own.errors(test.outcome()))
              >= Math.max(MIN_NEW_SPANS, range.sum(own.spans) / 2)) {
            failing.add(node);
          }
        });
    if (!failing.isEmpty()) {
      return Optional.of(new Shift(test, operation, failing, range));
    }
    TreeMap<Double, Node> byMean = new TreeMap<>();
    operation.nodes.forEach(
        (node, own) -> {
          if (range.sum(own.spans) >= MIN_PEER_SPANS) {
            byMean.put(range.sum(own.seconds) / range.sum(own.spans), node);
          }
        });
    if (byMean.size() > 2
        && byMean.lastKey() > MIN_PEER_SECONDS + PEER_FACTOR * byMean.lowerKey(byMean.lastKey())) {
      return Optional.of(
          new Shift(
              new Test(ChangeType.DIFFERS),
              operation,
              List.of(byMean.lastEntry().getValue()),
              range));
    }
    return Optional.empty();
  }

  /** The median of the steps' means, which a warm-up or a pause does not move. NaN if unknown. */
  static double usualSeconds(Operation.Series series, Window window) {
    double[] means =
        window
            .baselineSteps()
            .filter(i -> series.spans[i] > 0)
            .mapToDouble(i -> series.seconds[i] / series.spans[i])
            .sorted()
            .toArray();
    return means.length == 0 ? Double.NaN : means[means.length / 2];
  }

  /** In spans per second. */
  static double usualRate(Operation.Series series, Window window) {
    return Arrays.stream(sinceFirst(series.spans, window)).average().orElse(0) / window.seconds(1);
  }

  /** The step of its onset. A degradation with which the range begins may have begun earlier. */
  int firstStep(Window window) {
    float[] bad = type == ChangeType.FAILING ? errors() : series.seconds;
    double level = stretch.sum(bad) / stretch.sum(series.spans) / 2;
    int first = stretch.from();
    for (int i = first - 1; isDegradation() && i >= 0 && bad[i] >= level * series.spans[i]; i--) {
      first = series.spans[i] > 0 && i < window.first ? i : first;
    }
    return first;
  }

  /** For each step, the errors that this shift is about. */
  float[] errors() {
    return series.errors(outcome);
  }

  boolean isDegradation() {
    return type == ChangeType.FAILING || type == ChangeType.SLOWER;
  }

  boolean isDrop() {
    return isDrop(type);
  }

  private static boolean isDrop(ChangeType type) {
    return type == ChangeType.STOPPED || type == ChangeType.FEWER;
  }
}
