package io.meshspan.instrumentation.common.server;

import io.meshspan.api.mesh.LinkReason;
import java.util.function.LongSupplier;

/** The health of one connection to a peer, derived from this node's requests. Thread-safe. */
public final class PeerConnection {
  /** How long a response may take, in addition to the time that the peer may hold it. */
  static final long TIMEOUT = 5 * SpanReporter.SECOND / 2;

  /** A connection without a request for this long is no longer in use. */
  private static final long IDLE = 5 * SpanReporter.SECOND;

  private final LongSupplier clock;
  private boolean isWaiting;
  private long deadline;
  private boolean isUsed;
  private long endedAt;
  private boolean hasAnswer;
  private long answeredAt;
  private int failures;
  private LinkReason reason;

  PeerConnection(LongSupplier clock) {
    this.clock = clock;
  }

  /**
   * Starts to wait for a response. If a request is already pending, its deadline stays.
   *
   * @param holdNanos how long a healthy peer may hold the response, as in a long poll
   */
  public synchronized void expect(long holdNanos) {
    if (!isWaiting) {
      isWaiting = true;
      deadline = clock.getAsLong() + holdNanos + TIMEOUT;
    }
  }

  /** Records a response, or any other message from the peer. */
  public synchronized void answered() {
    end();
    hasAnswer = true;
    answeredAt = endedAt;
    failures = 0;
  }

  /**
   * Records a failed request or connection attempt. One timeout makes the connection faulty; other
   * failures must repeat.
   */
  public synchronized void failed(LinkReason cause) {
    end();
    failures++;
    reason = cause;
  }

  /** Records that this node no longer uses the connection. */
  public synchronized void released() {
    isWaiting = false;
    isUsed = false;
    failures = 0;
  }

  private void end() {
    isWaiting = false;
    isUsed = true;
    endedAt = clock.getAsLong();
  }

  /** Called after a pause of this node, whose timeouts then say nothing about the peer. */
  synchronized void discardTimeouts(long now) {
    deadline = now + TIMEOUT;
    failures = reason == LinkReason.TIMED_OUT ? 0 : failures;
  }

  synchronized boolean isInUse(long now) {
    return isWaiting || (isUsed && now - endedAt < IDLE);
  }

  synchronized boolean hasAnsweredSince(long time) {
    return hasAnswer && answeredAt - time > 0;
  }

  /**
   * The reason why a connection is faulty.
   *
   * @param disprovedAfter a response on any connection after this time shows that the link works
   */
  record Fault(LinkReason reason, long disprovedAfter) {}

  /** Returns null if the connection is healthy. */
  synchronized Fault fault(long now) {
    if (failures > 0 && isInUse(now) && (failures > 1 || reason == LinkReason.TIMED_OUT)) {
      return new Fault(
          reason, now - (reason == LinkReason.TIMED_OUT ? TIMEOUT : SpanReporter.SECOND));
    }
    return isWaiting && now - deadline > 0 ? new Fault(LinkReason.TIMED_OUT, now - TIMEOUT) : null;
  }
}
