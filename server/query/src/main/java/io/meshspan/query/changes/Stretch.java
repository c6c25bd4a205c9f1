package io.meshspan.query.changes;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Consecutive steps of a {@link Window}, without {@code to}, and the ways to find them. */
record Stretch(int from, int to) {
  /** Fewer events say too little about their usual gaps. */
  static final int MIN_EVENTS = 4;

  /** A timer shows in this many runs, which are equally far apart, and at least this many steps. */
  private static final int MIN_RUNS = 3;

  private static final int MIN_PERIOD = 6;

  /** Random events leave a gap of this many with a probability of 1 in 160,000. */
  private static final int MIN_MISSING = 12;

  /** What is regular has been there for half of the baseline, or of this many steps. */
  private static final int MIN_STEADY = 60;

  /** A shorter gap can be a pause, or a late batch. */
  private static final long MIN_GAP = 8 * Window.SECOND;

  /**
   * Finds where counts are most likely {@code factor} times their expectation (Page's CUSUM for
   * Poisson counts).
   *
   * @param minScore the least log-likelihood ratio; chance exceeds it about once in e^minScore
   */
  static Optional<Stretch> shifted(
      Stretch within,
      float[] counts,
      IntToDoubleFunction expected,
      double factor,
      double minScore) {
    Optional<Stretch> best = Optional.empty();
    double bestScore = minScore;
    double score = 0;
    double logFactor = Math.log(factor);
    for (int i = within.from, from = i; i < within.to; i++) {
      score += counts[i] * logFactor - expected.applyAsDouble(i) * (factor - 1);
      if (score <= 0) {
        score = 0;
        from = i + 1;
      } else if (score > bestScore) {
        bestScore = score;
        best = Optional.of(new Stretch(from, i + 1));
      }
    }
    return best;
  }

  /**
   * Finds the gaps before {@code settled} that are {@code factor} times the longest of the
   * baseline.
   */
  static Stream<Stretch> gaps(Window window, float[] counts, int factor, int settled) {
    int usual = 0;
    int events = 0;
    int seen = 0;
    int empty = 0;
    for (int i : window.baselineSteps().dropWhile(i -> counts[i] == 0).toArray()) {
      seen++;
      if (counts[i] > 0) {
        events++;
        usual = Math.max(usual, empty);
      }
      empty = counts[i] > 0 ? 0 : empty + 1;
    }
    int from = window.first;
    while (from > 0 && counts[from - 1] == 0) {
      from--;
    }
    int period = periodOf(counts, window);
    boolean isEarlier = window.first - from > usual + 2;
    if (period == 0
        && (events < MIN_EVENTS || !isSteady(seen, window) || (isEarlier && seen < 2 * empty))) {
      return Stream.of(); // it was a burst
    }
    double meanGap = (double) seen / events;
    boolean isRegular = usual <= 1 || (usual <= 1.2 * meanGap && events >= 2 * MIN_EVENTS);
    double minLength =
        period > 0
            ? 2 * period
            : Math.max(factor * (usual + 1.0), isRegular ? 0 : MIN_MISSING * meanGap);
    return new Stretch(from, settled)
        .gaps(window, counts, minLength)
        .filter(it -> it.to > window.first);
  }

  /** Its runs of steps without a count, if they have this many steps. */
  Stream<Stretch> gaps(Window window, float[] counts, double minLength) {
    List<Stretch> gaps = new ArrayList<>();
    for (int i = from, begin = from; i <= to; i++) {
      if (i == to || counts[i] > 0) {
        gaps.add(new Stretch(begin, i));
        begin = i + 1;
      }
    }
    return gaps.stream()
        .filter(it -> it.length() >= minLength && it.length() * window.step >= MIN_GAP);
  }

  /** Whether what has been there for this many steps of the baseline is normal. */
  static boolean isSteady(int steps, Window window) {
    return 2L * steps >= Math.min(MIN_STEADY, window.baselineSteps().count());
  }

  /** The steps between the runs of a timer before the range; 0 if these are no such runs. */
  static int periodOf(float[] counts, Window window) {
    int[] runs = IntStream.range(0, window.first).filter(i -> counts[i] > 0).toArray();
    IntSummaryStatistics gaps =
        IntStream.range(1, runs.length).map(i -> runs[i] - runs[i - 1]).summaryStatistics();
    return runs.length >= MIN_RUNS
            && gaps.getMin() >= MIN_PERIOD
            && gaps.getMax() - gaps.getMin() <= 1
        ? gaps.getMax()
        : 0;
  }

  int length() {
    return to - from;
  }

  boolean contains(int step) {
    return step >= from && step < to;
  }

  Stretch union(Stretch other) {
    return new Stretch(Math.min(from, other.from), Math.max(to, other.to));
  }

  double sum(float[] values) {
    return IntStream.range(from, to).mapToDouble(i -> values[i]).sum();
  }

  /** Its end; empty if it lasts. */
  Optional<Long> until(Window window) {
    return window.until(window.timeOf(to), window.step);
  }
}
