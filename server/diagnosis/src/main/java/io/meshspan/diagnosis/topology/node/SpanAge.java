package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.support.Times;

/**
 * Distinguishes a process's live spans from imported or spooled ones. Spans with a constant age
 * count as live however old they seem: the process has a wrong clock, or a Collector delays them.
 */
final class SpanAge {
  private static final long MAX_AGE = MINUTE;

  /** An age that differs more from the normal one may be the start of a new offset. */
  private static final long USUAL = MAX_AGE / 2;

  /** The age of the newest span of a batch varies by about the exporter's delay. */
  private static final long JITTER = 6 * SECOND;

  /** A new age must stay constant for this long to become the normal one. */
  private static final long CONFIRMATION = 15 * SECOND;

  /** Less time is enough if the age drifts by at most a quarter of it. */
  private static final long QUICK_CONFIRMATION = 3 * SECOND;

  /** The age of the wider group, such as a process's service; null for that of all spans. */
  private final SpanAge group;

  /** The normal age, or 0 if it is small. Negative for spans from the future. */
  private long offset;

  // Arrival and end time of the first and of the latest batch with a new age.
  private long paceAt = NEVER;
  private long paceEnd;
  private long batchAt = NEVER;
  private long batchEnd;

  SpanAge(SpanAge group) {
    this.group = group;
  }

  boolean isCurrent(long end, long now) {
    long age = now - Times.bounded(end);
    if (group != null && group.isCurrent(end, now) && Math.abs(age - offset) >= USUAL) {
      // A new or quiet process need not confirm the age that its group has.
      offset = Math.abs(age - group.offset) < USUAL ? group.offset : offset;
    }
    if (Math.abs(age) < USUAL && Math.abs(age - offset) >= USUAL) {
      offset = 0;
    }
    if (Math.abs(age - offset) < USUAL) {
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
    return Math.abs(age - offset) < MAX_AGE;
  }

  private void onBatchEnd() {
    if (batchAt == NEVER) {
      return;
    }
    long elapsed = batchAt - paceAt;
    long drift = Math.abs(elapsed - (batchEnd - paceEnd));
    if (paceAt == NEVER || drift > JITTER) {
      paceAt = batchAt;
      paceEnd = batchEnd;
    } else if (elapsed >= CONFIRMATION || elapsed >= Math.max(QUICK_CONFIRMATION, 4 * drift)) {
      offset = batchAt - batchEnd;
    }
  }

  /** Returns the normal age if it exceeds {@link #MAX_AGE}, else 0. */
  long offset() {
    return Math.abs(offset) < MAX_AGE ? 0 : offset;
  }
}
