package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.store.model.Span;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Tracks when a node's spans arrive, and learns the normal gaps between them. */
public final class NodeActivity {
  private static final int MIN_GAPS = 6;

  /** With fewer gaps the longest one is unreliable, and the silence limit is higher. */
  private static final int FEW_GAPS = 40;

  /** The longest gap is taken over one to two windows of this many gaps. */
  private static final int WINDOW = 128;

  /** Spools and Collectors deliver late spans within this time. */
  private static final long GAP_RETENTION = 2 * MINUTE;

  private final LongSupplier minSilence;
  private final long firstSeenAt;
  private long lastSeenAt;
  private long lastEnd;
  private long countedAt;
  private long resumedAt = NEVER;
  private long samplingReducedAt = NEVER;
  private boolean sendsHeartbeats;
  private boolean sendsStatuses;
  private boolean hasPeriod;
  private int gaps;
  private long longestInWindow;
  private long longestBefore;
  private Gap gap; // null unless there was one recently
  private GracePeriod grace; // null unless the backend was interrupted since the last span
  private boolean wasInterrupted; // during the gap that is yet to be measured

  NodeActivity(LongSupplier minSilence, long now) {
    this.minSilence = minSilence;
    this.firstSeenAt = now;
    this.lastSeenAt = now;
    this.countedAt = now;
    this.lastEnd = NEVER;
  }

  /**
   * Records a span.
   *
   * @param isCurrent false for an old span, which shows only that the node is alive
   * @param isMissing whether the node is currently reported as missing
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
    // Follow a clock that was set back by much, or the node's time would stand still.
    if (isCurrent && (end > lastEnd || end < lastEnd - 2 * MINUTE)) {
      lastEnd = end;
    }
  }

  /** Records a span that the node sends at a fixed rate, whatever its load. */
  void onHeartbeat() {
    sendsHeartbeats = true;
    sendsStatuses = true;
  }

  /** Whether its heartbeats are the statuses of a protocol. */
  boolean sendsStatuses() {
    return sendsStatuses;
  }

  /** Records a heartbeat that states its period, so that the gaps need not be learnt first. */
  void onPeriod(long period) {
    sendsHeartbeats = true;
    hasPeriod = true;
    gaps = Math.max(gaps, MIN_GAPS);
    longestInWindow = Math.max(longestInWindow, period + SECOND);
  }

  boolean sendsHeartbeats() {
    return sendsHeartbeats;
  }

  /** Whether it has promised heartbeats, and its stop cannot have been lost since the last one. */
  public boolean hasPeriod() {
    return hasPeriod && grace == null;
  }

  /** Records that a peer has reached the node. */
  void onSignOfLife(long now) {
    lastEnd = lastEnd == NEVER ? NEVER : spanTime(now);
    lastSeenAt = now;
    countedAt = now;
    grace = null;
  }

  /** Records an interval in which the backend may not have accepted the node's spans. */
  void onInterruption(long from, long until) {
    grace = grace == null ? new GracePeriod(from, until - from) : grace.plus(until - from);
  }

  /**
   * Returns true during the grace period after an interruption of the backend, while the node may
   * still retry.
   */
  boolean isInGracePeriod(long now) {
    return grace != null && now < grace.endsAt();
  }

  /** Whether the backend was interrupted just before the spans of this evaluation. */
  boolean wasInterrupted() {
    return wasInterrupted;
  }

  /**
   * Learns the gap since the last evaluation. Call it once per evaluation.
   *
   * @param state the node's state before this evaluation
   */
  void update(NodeState state, long startedAt, long now) {
    long length = lastSeenAt - countedAt;
    if (length > 0) {
      if (hasBaseline() && length > silenceLimit(true)) {
        resumedAt = lastSeenAt;
      }
      if (wasInterrupted) {
        wasInterrupted =
            false; // learning an outage as a normal gap would hide silences of its length
      } else if (state == NodeState.SUSPECTED) {
        // Repeated silences without other evidence gradually become normal.
        count(Math.min(length, 2 * longestGap()));
      } else if (state != NodeState.DOWN && countedAt > startedAt + Lifecycle.STARTUP / 2) {
        // A node with heartbeats is never idle: its delivery, or the whole cluster, stood still.
        boolean isOutage = sendsHeartbeats && hasBaseline() && length > silenceLimit(false);
        count(isOutage ? 2 * longestGap() : length);
      }
      countedAt = lastSeenAt;
    }
    if (gap != null && now - gap.returnedAt() > GAP_RETENTION) {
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

  /** Resets the learnt gaps, because the sampler keeps fewer spans from now on. */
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

  /** Returns the longest normal time without spans. */
  public long longestGap() {
    return Math.max(longestInWindow, longestBefore);
  }

  /**
   * Returns the time without spans after which the node is silent. It is shorter if a peer has
   * failed to reach the node.
   */
  public long silenceLimit(boolean isConfirmedByPeer) {
    long longest = longestGap();
    return isConfirmedByPeer
        ? Math.max(minSilence.getAsLong() / 2, longest * 5 / 4)
        : Math.max(minSilence.getAsLong(), gaps < FEW_GAPS ? longest * 4 : longest * 5 / 2);
  }

  /**
   * Converts a backend time to the time of the node's spans, removing clock offset and delivery
   * delay.
   */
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

  /** Returns when its sampling rate, or a peer's, last fell by half or more. */
  public long samplingReducedAt() {
    return samplingReducedAt;
  }

  /** The latest unusual gap, while late spans may still fill it. */
  public Optional<Gap> gap() {
    return Optional.ofNullable(gap);
  }
}
