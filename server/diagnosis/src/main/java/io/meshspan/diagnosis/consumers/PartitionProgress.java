package io.meshspan.diagnosis.consumers;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.PartitionLag;

/** How a group's committed offset moves in one partition. */
final class PartitionProgress {
  /** A lag that no usual commit interval explains. */
  static final long BEHIND = 30 * SECOND;

  /** Fewer records than this at the end of an idle log may all belong to aborted transactions. */
  private static final long MANY_RECORDS = 100;

  private PartitionLag lag;
  private long seenAt;
  private long movedAt = NEVER;
  private int moves;
  private long waitingSince = NEVER;
  private long endAtWait;
  private long endWhileCurrent = -1;
  private long grewAt = NEVER;
  private long previousWait;
  private long deletedUpTo = -1;

  PartitionProgress(PartitionLag first) {
    lag = first;
  }

  /** Returns true if the offset has moved. */
  boolean update(PartitionLag next, long at) {
    boolean hasMoved = next.committed() != lag.committed() && next.committed() >= 0;
    if (hasMoved) {
      previousWait = waited(at);
      movedAt = at;
      moves = Math.min(moves + 1, 2);
    }
    lag = next;
    seenAt = at;
    if (next.isKnown() && !next.isEstimate() && next.nanos() < BEHIND) {
      endWhileCurrent = next.end();
    }
    if (hasMoved || !next.isBehind() || waitingSince == NEVER) {
      restartWait(at);
    } else if (grewAt == NEVER && next.end() > endAtWait + 1) {
      grewAt = at;
    }
    return hasMoved;
  }

  /** Forgets the wait so far, since something other than a fault explains it. */
  void restartWait(long at) {
    waitingSince = lag.isBehind() ? at : NEVER;
    endAtWait = lag.end();
    grewAt = NEVER;
  }

  PartitionLag lag() {
    return lag;
  }

  long seenAt() {
    return seenAt;
  }

  long waited(long at) {
    return waitingSince == NEVER ? 0 : at - waitingSince;
  }

  boolean hasMovedWithin(long nanos, long at) {
    return movedAt != NEVER && at - movedAt <= nanos;
  }

  /** Whether a whole interval between two commits was seen, so that the usual wait is known. */
  boolean isIntervalKnown() {
    return moves >= 2;
  }

  /**
   * A consumer that commits rarely, such as one that writes a file every ten minutes, gets more
   * time.
   */
  boolean isStuck(long at, long minWait) {
    long limit = Math.max(minWait, previousWait * 5 / 2);
    return grewAt == NEVER
        ? waited(at) >= limit && lag.records() >= MANY_RECORDS
        : waited(at) >= limit && at - grewAt >= limit / 2;
  }

  /**
   * Whether an open transaction explains the wait. The last commit before it may be lost, or
   * precede aborted records. So it is enough that the transaction began before the group was
   * behind.
   */
  boolean isBlocked() {
    return lag.isAtOpenTransaction()
        || lag.log()
            .filter(
                log ->
                    lag.committed() <= log.stable()
                        && log.stable() < Math.min(log.end(), endWhileCurrent))
            .isPresent();
  }

  /** Whether further records have arrived during the wait. */
  boolean hasGrown() {
    return grewAt != NEVER;
  }

  /**
   * Returns the records that were deleted unread since the last call. Losses before the first call
   * do not count.
   */
  long takeLost(long at) {
    LogStatus log = lag.log().orElse(null);
    if (!lag.isKnown() || log.at() > at) {
      return 0;
    }
    long lost =
        deletedUpTo < 0 || log.start() - lag.committed() <= 1
            ? 0
            : log.start() - Math.max(deletedUpTo, lag.committed());
    deletedUpTo = log.start();
    return Math.max(0, lost);
  }
}
