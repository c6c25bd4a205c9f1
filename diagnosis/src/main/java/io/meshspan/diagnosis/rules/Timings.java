package io.meshspan.diagnosis.rules;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.store.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The durations of one operation on one node: what is usual, and its slow ones in a row. */
final class Timings {
  private static final int USUAL = 32;
  private static final int MAX_EVIDENCE = 4;
  private static final long LATELY = 10 * SECOND;

  final Node node;
  final SlowOperation operation;

  /** In floats, since there may be 100,000 of these. */
  private final float[] usual = new float[USUAL];

  private final float[] latest = new float[3];
  private long count;
  private long usualCount;

  /** Longer ones are slow. */
  long slowAbove = Long.MAX_VALUE;

  long lastAt;
  long lastStart;
  long lastEnd;

  /** The smoothed time between operations. */
  long interval;

  /** The number of slow operations since the last usual one. */
  int streak;

  long fastestSlow;
  long streakStart;
  List<SpanRef> evidence = List.of();

  /** Whether it has a finding, which one fast operation does not end. */
  boolean isReported;

  private int fastInARow;

  // One of its slowest operations of the last seconds.
  private long slowest;
  private long slowestEnd;

  Timings(Node node, SlowOperation operation, long now) {
    this.node = node;
    this.operation = operation;
    this.lastAt = now;
  }

  /** Returns whether the operation is slow. */
  boolean add(Span span, long nanos, long minSlowdown, long now) {
    interval = count < 2 ? now - lastAt : (3 * interval + (now - lastAt)) / 4;
    lastAt = now;
    lastStart = span.startEpochNanos();
    lastEnd = span.endEpochNanos();
    latest[(int) (count++ % latest.length)] = (float) nanos;
    if (nanos > slowAbove) {
      addSlow(span, nanos);
      return true;
    }
    streak = 0;
    isReported &= ++fastInARow < 8;
    usual[(int) (usualCount++ % USUAL)] = (float) nanos;
    if (usualCount >= 2 && !isReported && (usualCount < USUAL || usualCount % USUAL == 0)) {
      float[] sorted = Arrays.copyOf(usual, (int) Math.min(usualCount, USUAL));
      Arrays.sort(sorted);
      slowAbove = 2 * (long) sorted[sorted.length * 3 / 4] + minSlowdown;
    }
    return false;
  }

  private void addSlow(Span span, long nanos) {
    fastInARow = 0;
    if (nanos >= slowest / 2 || lastEnd - slowestEnd > LATELY) {
      slowest = nanos;
      slowestEnd = lastEnd;
    }
    if (streak++ == 0) {
      streakStart = span.startEpochNanos();
      fastestSlow = nanos;
      evidence = new ArrayList<>();
    }
    fastestSlow = Math.min(fastestSlow, nanos);
    if (evidence.size() < MAX_EVIDENCE) {
      evidence.add(
          new SpanRef(span.traceId(), Optional.of(span.spanId()), span.name(), node.name(), nanos));
    }
  }

  /** Whether it has lately had an operation about as slow as those of another's streak. */
  boolean wasAsSlowAs(Timings other) {
    return slowest >= other.fastestSlow / 2 && other.lastEnd - slowestEnd < LATELY;
  }

  /** What the operation takes at present. */
  long present() {
    if (streak > 0) {
      return fastestSlow;
    }
    float[] sorted = Arrays.copyOf(latest, (int) Math.min(count, latest.length));
    Arrays.sort(sorted);
    return sorted.length == 0 ? 0 : (long) sorted[sorted.length / 2];
  }
}
