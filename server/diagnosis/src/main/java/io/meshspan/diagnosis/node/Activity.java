package io.meshspan.diagnosis.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.store.model.Span;
import java.util.Optional;

/** When a node's spans arrive, and how long it usually goes without. */
public final class Activity {
  private static final int MIN_GAPS = 6;

  /** Fewer gaps say little about the longest. */
  private static final int FEW_GAPS = 40;

  /** The longest gap is that of this many to twice as many. */
  private static final int WINDOW = 128;

  /** Spools and Collectors deliver late spans within this time. */
  private static final long GAP_IS_KEPT = 2 * MINUTE;

  private final long minSilence;
  private final long firstSeenAt;
  private long lastSeenAt;
  private long lastEnd;
  private long countedAt;
  private long resumedAt = NEVER;
  private long samplingReducedAt = NEVER;
  private int gaps;
  private long longestInWindow;
  private long longestBefore;
  private Gap gap; // null unless there was one recently
  private GracePeriod grace; // null unless the backend was interrupted since the last span
  private boolean wasInterrupted; // during the gap that is yet to be measured

  Activity(long minSilence, long now) {
    this.minSilence = minSilence;
    this.firstSeenAt = now;
    this.lastSeenAt = now;
    this.countedAt = now;
    this.lastEnd = NEVER;
  }

  /**
   * Takes a span.
   *
   * @param isCurrent false for an old span, which shows only that the node is alive
   * @param isMissing whether the node's absence is a fault
   */
  void add(Span span, boolean isCurrent, boolean isMissing, long now) {
    long silence = now - lastSeenAt;
    if (silence > 0) {
      boolean isUnusual = grace == null && hasBaseline() && silence > silenceLimit(true);
      if (lastEnd != NEVER && (isMissing || isUnusual)) {
        gap = new Gap(lastEnd, silence, silenceLimit(true), now);
      }
      lastSeenAt = now;
      wasInterrupted |= grace != null;
      grace = null;
    }
    if (gap != null) {
      gap.add(span, now);
    }
    long end = span.endEpochNanos();
    // A clock that is set back by much must not stop the node's time.
    if (isCurrent && (end > lastEnd || end < lastEnd - 2 * MINUTE)) {
      lastEnd = end;
    }
  }

  /** A peer has reached the node. */
  void onSignOfLife(long now) {
    lastEnd = lastEnd == NEVER ? NEVER : spanTime(now);
    lastSeenAt = now;
    countedAt = now;
    grace = null;
  }

  /** The backend may not have taken the node's spans in this time. */
  void onInterruption(long from, long until) {
    grace = grace == null ? new GracePeriod(from, until - from) : grace.plus(until - from);
  }

  /** Whether its spans may be waiting for a retry after an interruption of the backend. */
  boolean isAwaited(long now) {
    return grace != null && now < grace.endsAt();
  }

  /** Whether the backend was interrupted just before the spans of this evaluation. */
  boolean wasInterrupted() {
    return wasInterrupted;
  }

  /**
   * Measures the gap between spans, once for each evaluation.
   *
   * @param state before it is updated
   */
  void update(NodeState state, long startedAt, long now) {
    long length = lastSeenAt - countedAt;
    if (length > 0) {
      if (hasBaseline() && length > silenceLimit(true)) {
        resumedAt = lastSeenAt;
      }
      if (wasInterrupted) {
        wasInterrupted = false; // as a usual gap, an outage would hide silences of its length
      } else if (state == NodeState.SUSPECTED) {
        // Silences that recur without another sign become usual, step by step.
        count(Math.min(length, 2 * longestGap()));
      } else if (state != NodeState.DOWN && countedAt > startedAt + Lifecycle.SETTLING / 2) {
        count(length);
      }
      countedAt = lastSeenAt;
    }
    if (gap != null && now - gap.returnedAt() > GAP_IS_KEPT) {
      gap = null;
    }
  }

  private void count(long length) {
    longestInWindow = Math.max(longestInWindow, length);
    if (++gaps % WINDOW == 0) {
      longestBefore = longestInWindow;
      longestInWindow = 0;
      gaps = WINDOW;
    }
  }

  /** Forgets the usual gaps, since fewer spans are kept from now on. */
  void onSamplingReduced(long now) {
    gaps = 0;
    longestInWindow = 0;
    longestBefore = 0;
    countedAt = lastSeenAt;
    samplingReducedAt = now;
  }

  public boolean hasBaseline() {
    return gaps >= MIN_GAPS;
  }

  /** The longest usual time without spans. */
  public long longestGap() {
    return Math.max(longestInWindow, longestBefore);
  }

  /** The time without spans that is a silence; less if a peer has failed to reach the node. */
  public long silenceLimit(boolean isWitnessed) {
    long longest = longestGap();
    return isWitnessed
        ? Math.max(minSilence / 2, longest * 5 / 4)
        : Math.max(minSilence, gaps < FEW_GAPS ? longest * 4 : longest * 5 / 2);
  }

  /** A time of the backend as the node's spans would have it: by its clock, and before delivery. */
  public long spanTime(long at) {
    return lastEnd == NEVER ? at : lastEnd + (at - lastSeenAt);
  }

  public long firstSeenAt() {
    return firstSeenAt;
  }

  public long lastSeenAt() {
    return lastSeenAt;
  }

  /** When its latest unusual gap ended. */
  public long resumedAt() {
    return resumedAt;
  }

  /** When its sampler, or a peer's, last began to keep much less. */
  public long samplingReducedAt() {
    return samplingReducedAt;
  }

  /** The latest unusual gap, while late spans may still fill it. */
  public Optional<Gap> gap() {
    return Optional.ofNullable(gap);
  }
}
