package io.meshspan.query.changes;

import io.meshspan.model.runtime.Launch;
import io.meshspan.query.changes.Change.Chart;
import io.meshspan.store.TimeRange;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** A time range and its baseline, divided into equal steps. Times are in epoch nanoseconds. */
final class Window {
  static final long SECOND = 1_000_000_000;

  /** Has a snapshot of each node's settings, and ten readings of its resources. */
  private static final long MIN_BASELINE = 300 * SECOND;

  /** A shorter baseline has too few readings to compare with. */
  static final long MIN_DATA = 20 * SECOND;

  /** The baseline grows by up to this factor to get past incidents. */
  private static final int MAX_GROWTH = 4;

  /** Exporters send every five seconds, so the newest spans may not have arrived. */
  private static final long EXPORT_DELAY = 8 * SECOND;

  private static final long MIN_STEP = 2 * SECOND;
  private static final int MAX_RANGE_STEPS = 60;
  private static final int MAX_BASELINE_STEPS = 180;

  final long from;
  final long start;
  final long end;
  final long step;

  /** Events need no baseline, so they may count from before the start. */
  final long eventsFrom;

  /** The index of the range's first step. */
  final int first;

  final int steps;

  /** The steps before this one have all their spans. */
  final int settled;

  private final BitSet baseline = new BitSet();

  Window(TimeRange range, long since, long earliestSpan, List<TimeRange> incidents) {
    end = range.endEpochNanos();
    start = range.startEpochNanos();
    eventsFrom = Math.min(start, since);
    long earliest = Math.min(earliestSpan, start);
    long wanted = Math.max(MIN_BASELINE, end - start);
    long length = Math.min(start - earliest, wanted + overlap(incidents, MAX_GROWTH * wanted));
    step =
        Math.max(MIN_STEP, Math.max((end - start) / MAX_RANGE_STEPS, length / MAX_BASELINE_STEPS));
    first = (int) (length / step);
    from = start - first * step;
    steps = first + (int) ((end - start) / step) + 1;
    settled = Math.max(first, indexOf(end - EXPORT_DELAY));

    baseline.set(0, first);
    for (TimeRange each : incidents) {
      // An incident that has lasted for much longer is the normal state.
      if (each.startEpochNanos() >= Math.min(from, start - MAX_GROWTH * wanted)
          && each.startEpochNanos() < start
          && each.endEpochNanos() >= from) {
        baseline.clear(indexOf(each.startEpochNanos()), indexOf(each.endEpochNanos()) + 1);
      }
    }
    if (baseline.cardinality() * step < MIN_DATA) {
      baseline.set(0, first);
    }
  }

  /** The time of the incidents that began at most this long before the range. */
  private long overlap(List<TimeRange> incidents, long limit) {
    return Math.min(
        limit,
        incidents.stream()
            .filter(each -> each.startEpochNanos() > start - limit)
            .mapToLong(
                each -> Math.max(0, Math.min(start, each.endEpochNanos()) - each.startEpochNanos()))
            .sum());
  }

  TimeRange whole() {
    return new TimeRange(from, end);
  }

  TimeRange range() {
    return new TimeRange(start, end);
  }

  /** Times outside of the window belong to its first or last step. */
  int indexOf(long time) {
    return (int) Math.max(0, Math.min(steps - 1, (time - from) / step));
  }

  long timeOf(int index) {
    return Math.min(end, from + index * step);
  }

  double seconds(int count) {
    return (double) (count * step) / SECOND;
  }

  boolean isBaseline(long time) {
    return time >= from && time < start && baseline.get(indexOf(time));
  }

  IntStream baselineSteps() {
    return baseline.stream();
  }

  /** Whether an exit, a release or an election at this time is listed. */
  boolean isShortlyBefore(long time) {
    return time >= eventsFrom - MIN_BASELINE;
  }

  /** Whether a node's spans begin well after the baseline does. */
  boolean isNew(Node node) {
    return node.firstAt > from + 2 * Launch.STARTING;
  }

  /** The length of the range, as a multiple of the baseline's. */
  double ratio() {
    return (double) (steps - first) / Math.max(1, baseline.cardinality());
  }

  /** Whether something that has gone on since this time was absent from most of the baseline. */
  boolean isRecent(long since) {
    return since >= start
        || (since > from
            && 4 * baseline.get(indexOf(since), first).cardinality() < baseline.cardinality());
  }

  /** Empty if something that was last seen at this time may still go on. */
  Optional<Long> until(long lastAt, long period) {
    return Optional.of(lastAt).filter(it -> end - it > period + EXPORT_DELAY);
  }

  double before(float[] values) {
    return baseline.stream().mapToDouble(i -> values[i]).sum();
  }

  /** Values for each step, all NaN until they are measured. */
  float[] readings() {
    float[] values = new float[steps];
    Arrays.fill(values, Float.NaN);
    return values;
  }

  Chart chart(String title, IntToDoubleFunction valueOfStep) {
    return new Chart(
        title,
        IntStream.range(0, steps - 1)
            .mapToDouble(valueOfStep)
            .mapToObj(value -> Double.isFinite(value) ? (Float) (float) value : null)
            .toList());
  }

  Chart rateChart(String what, float[] counts) {
    return chart(what + "/s", i -> counts[i] / seconds(1));
  }
}
