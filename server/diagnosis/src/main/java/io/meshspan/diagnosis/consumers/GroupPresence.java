package io.meshspan.diagnosis.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

/**
 * When a group was active: it had members, or committed without any. A group that runs in batches
 * is expected to stay away about as long as the last time.
 */
final class GroupPresence {
  private static final long ABSENT = 2 * MINUTE;
  private static final long ABANDONED = 24 * 60 * MINUTE;

  /** A run that is this many times longer than the pause before it is no batch. */
  private static final int CONTINUOUS = 10;

  private long activeSince = NEVER;
  private long activeAt = NEVER;
  private long absentSince = NEVER;
  private long previousPause;

  void active(long at) {
    if (at <= activeAt) {
      return;
    }
    if (absentSince != NEVER || activeSince == NEVER) {
      long pause = absentSince == NEVER ? 0 : at - absentSince;
      // A job may leave and join again within one run.
      if (pause >= Math.min(previousPause, ABSENT) || !isBatch()) {
        previousPause = pause;
        activeSince = at;
      }
    }
    activeAt = at;
    absentSince = NEVER;
  }

  /** The time since the last commit also shows a pause that began before the first report. */
  void absent(long at, long idleNanos) {
    if (absentSince == NEVER && at > activeAt) {
      absentSince = activeAt != NEVER ? activeAt : at - Math.max(0, idleNanos);
    }
  }

  /** When the present absence began. */
  long absentSince() {
    return absentSince;
  }

  boolean isActive() {
    return absentSince == NEVER;
  }

  /** Whether it was seen active within a day. */
  boolean isInUse(long at) {
    return activeAt != NEVER && at - activeAt < ABANDONED;
  }

  boolean isOverdue(long at, long minAbsence) {
    return !isActive()
        && isInUse(at)
        && at - absentSince >= Math.max(minAbsence, isBatch() ? 2 * previousPause : 0);
  }

  /**
   * A single short run may be somebody's test, and a job with long pauses may follow a calendar.
   */
  boolean isExpectedBack() {
    return isBatch() ? previousPause < 60 * MINUTE : activeAt - activeSince >= 45 * SECOND;
  }

  private boolean isBatch() {
    return (activeAt - activeSince) / CONTINUOUS < previousPause;
  }
}
