package io.meshspan.backend.metrics;

import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.Arrays;

/** Counts span durations by bucket, and keeps the newest span of each as exemplar. Thread-safe. */
final class ExemplarHistogram {
  private static final int SLOTS = 5;
  private static final int TRACE_HIGH = 0;
  private static final int TRACE_LOW = 1;
  private static final int SPAN = 2;
  private static final int NANOS = 3;
  private static final int MILLIS = 4;

  private final long[] bounds;
  private final long[] counts;

  // Flat, to avoid an object per span.
  private final long[] exemplarSlots;

  // A double, since a few invalid durations of centuries would overflow a long.
  private double sumNanos;

  /**
   * @param bounds upper bounds in nanoseconds, ascending, without infinity; not copied
   */
  ExemplarHistogram(long[] bounds) {
    this(bounds, new long[bounds.length + 1], new long[(bounds.length + 1) * SLOTS], 0);
  }

  private ExemplarHistogram(long[] bounds, long[] counts, long[] exemplarSlots, double sumNanos) {
    this.bounds = bounds;
    this.counts = counts;
    this.exemplarSlots = exemplarSlots;
    this.sumNanos = sumNanos;
  }

  synchronized void record(long nanos, TraceId trace, long spanId, long receivedMillis) {
    int found = Arrays.binarySearch(bounds, nanos);
    int bucket = found < 0 ? -found - 1 : found;
    counts[bucket]++;
    sumNanos += nanos;
    int at = bucket * SLOTS;
    exemplarSlots[at + TRACE_HIGH] = trace.high();
    exemplarSlots[at + TRACE_LOW] = trace.low();
    exemplarSlots[at + SPAN] = spanId;
    exemplarSlots[at + NANOS] = nanos;
    exemplarSlots[at + MILLIS] = receivedMillis;
  }

  synchronized ExemplarHistogram copy() {
    return new ExemplarHistogram(bounds, counts.clone(), exemplarSlots.clone(), sumNanos);
  }

  // The methods below are not synchronized: they are for a copy.

  long count() {
    return Arrays.stream(counts).sum();
  }

  long count(int bucket) {
    return counts[bucket];
  }

  double sumNanos() {
    return sumNanos;
  }

  /** The newest span of a bucket that is not empty. */
  ExemplarSpan exemplar(int bucket) {
    int at = bucket * SLOTS;
    return new ExemplarSpan(
        new TraceId(exemplarSlots[at + TRACE_HIGH], exemplarSlots[at + TRACE_LOW]),
        new SpanId(exemplarSlots[at + SPAN]),
        exemplarSlots[at + NANOS],
        exemplarSlots[at + MILLIS]);
  }

  record ExemplarSpan(TraceId trace, SpanId span, long durationNanos, long receivedMillis) {}
}
