package io.meshspan.instrumentation.common.server;

import io.meshspan.api.mesh.LinkReason;
import java.util.function.LongSupplier;

/** What this node's requests to one peer, on one connection, have shown. Thread-safe. */
public final class PeerConnection {
  /** How long an answer may take, beyond the time for which the peer may hold it back. */
  static final long TIMEOUT = 5 * Reporter.SECOND / 2;

  /** A connection without a request for this long is no longer in use. */
  private static final long IDLE = 5 * Reporter.SECOND;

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
   * An answer is expected. If one is expected already, its deadline stays.
   *
   * @param holdNanos how long a healthy peer may hold the answer back, as in a long poll
   */
  public synchronized void expect(long holdNanos) {
    if (!isWaiting) {
      isWaiting = true;
      deadline = clock.getAsLong() + holdNanos + TIMEOUT;
    }
  }

  /** The peer has answered, or has sent anything else. */
  public synchronized void answered() {
    end();
    hasAnswer = true;
    answeredAt = endedAt;
    failures = 0;
  }

  /**
   * A request or an attempt to connect has failed. One failure alone is a link down only if it is a
   * timeout.
   */
  public synchronized void failed(LinkReason why) {
    end();
    failures++;
    reason = why;
  }

  /** This node has stopped using the connection. */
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

  /** This node stood still, so what timed out meanwhile says nothing about the peer. */
  synchronized void forgiveTimeouts(long now) {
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
   * What is wrong with a connection.
   *
   * @param disprovedAfter an answer on another connection after this time shows that the link works
   */
  record Fault(LinkReason reason, long disprovedAfter) {}

  /** Null if nothing is wrong. */
  synchronized Fault fault(long now) {
    if (failures > 0 && isInUse(now) && (failures > 1 || reason == LinkReason.TIMED_OUT)) {
      return new Fault(reason, now - (reason == LinkReason.TIMED_OUT ? TIMEOUT : Reporter.SECOND));
    }
    return isWaiting && now - deadline > 0 ? new Fault(LinkReason.TIMED_OUT, now - TIMEOUT) : null;
  }
}
