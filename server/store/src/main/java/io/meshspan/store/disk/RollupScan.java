package io.meshspan.store.disk;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.TimeRange;
import io.meshspan.store.segment.Segment;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the rollups of a time range. Whole minutes come from a segment's precomputed rollups. The
 * partial minutes at both ends, and sources without rollups, are aggregated from spans.
 *
 * @param precomputed receives the precomputed rollups
 * @param fromSpans aggregates the spans
 */
record RollupScan(TimeRange range, Consumer<SpanRollup> precomputed, SpanRollups fromSpans) {
  /**
   * Reads all sources.
   *
   * @param shouldContinue checked before each segment
   */
  void run(
      Snapshot now,
      Function<Segment, Optional<List<SpanRollup>>> stored,
      BooleanSupplier shouldContinue) {
    now.memTables().forEach(memTable -> memTable.rollUp(range, fromSpans));
    for (Segment segment : now.segments()) {
      if (shouldContinue.getAsBoolean()) {
        segment.starts().ifPresent(starts -> add(segment, stored, starts));
      }
    }
  }

  private void add(
      Segment segment, Function<Segment, Optional<List<SpanRollup>>> stored, TimeRange starts) {
    if (starts.endEpochNanos() < range.startEpochNanos()
        || starts.startEpochNanos() > range.endEpochNanos()) {
      return;
    }
    long from = Math.max(starts.startEpochNanos(), range.startEpochNanos());
    long last = Math.min(starts.endEpochNanos(), range.endEpochNanos());
    boolean coversStart = range.startEpochNanos() <= starts.startEpochNanos();
    boolean coversEnd = range.endEpochNanos() >= starts.endEpochNanos();
    long firstMinute = coversStart ? SpanRollup.minuteOf(from) : SpanRollup.minuteOf(from - 1) + 1;
    long lastMinute = coversEnd ? SpanRollup.minuteOf(last) : SpanRollup.minuteOf(last + 1) - 1;
    Optional<List<SpanRollup>> minutes =
        firstMinute <= lastMinute ? stored.apply(segment) : Optional.empty();
    if (minutes.isEmpty()) {
      segment.rollups().rollUp(new TimeRange(from, last), fromSpans);
      return;
    }
    for (SpanRollup rollup : minutes.get()) {
      if (rollup.epochMinute() >= firstMinute && rollup.epochMinute() <= lastMinute) {
        precomputed.accept(rollup);
      }
    }
    long endBefore = firstMinute * SpanRollup.MINUTE_NANOS;
    if (!coversStart && endBefore >= from) {
      segment.rollups().rollUp(new TimeRange(from, endBefore), fromSpans);
    }
    long startAfter = (lastMinute + 1) * SpanRollup.MINUTE_NANOS + 1;
    if (!coversEnd && startAfter <= last) {
      segment.rollups().rollUp(new TimeRange(startAfter, last), fromSpans);
    }
  }
}
