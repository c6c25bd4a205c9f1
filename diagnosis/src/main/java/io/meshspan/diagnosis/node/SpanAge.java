package io.meshspan.diagnosis.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.support.Times;

/**
 * Tells a process's current spans from imported or spooled ones. Spans that keep pace with time are
 * current however old they seem: the process has a wrong clock, or a Collector holds them back.
 */
final class SpanAge {
  static final long MAX_AGE = MINUTE;

  /** The age of the newest span of a batch varies by about the exporter's delay. */
  private static final long JITTER = 6 * SECOND;

  /** Spans must keep pace for this long. */
  private static final long PROOF = 15 * SECOND;

  /** The usual age, if it is beyond {@link #MAX_AGE}; negative for spans from the future. */
  private long shift;

  // The spans of another age: when they began to keep pace, and the latest.
  private long paceAt = NEVER;
  private long paceEnd;
  private long batchAt = NEVER;
  private long batchEnd;

  boolean isCurrent(long end, long now) {
    long age = now - Times.bounded(end);
    if (Math.abs(age) < MAX_AGE && Math.abs(age - shift) >= MAX_AGE / 2) {
      shift = 0;
    }
    if (Math.abs(age - shift) < MAX_AGE) {
      paceAt = NEVER;
      batchAt = NEVER;
      return true;
    }
    if (now != batchAt) {
      onBatchEnd();
      batchAt = now;
      batchEnd = 0;
    }
    batchEnd = Math.max(batchEnd, now - age);
    return false;
  }

  private void onBatchEnd() {
    if (batchAt == NEVER) {
      return;
    }
    if (paceAt == NEVER || Math.abs((batchAt - batchEnd) - (paceAt - paceEnd)) > JITTER) {
      paceAt = batchAt;
      paceEnd = batchEnd;
    } else if (batchAt - paceAt >= PROOF) {
      shift = batchAt - batchEnd;
    }
  }

  long shift() {
    return shift;
  }
}
