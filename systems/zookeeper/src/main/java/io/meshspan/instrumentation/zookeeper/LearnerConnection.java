package io.meshspan.instrumentation.zookeeper;

import io.meshspan.instrumentation.common.server.SpanReporter;

/** A leader's connection to a follower or an observer: ZooKeeper's {@code LearnerHandler}. */
final class LearnerConnection {
  /** How long a ping may stay unanswered. */
  private static final long PING_TIMEOUT = 2 * SpanReporter.SECOND;

  private final Thread handler;
  private final long firstSeenAt;
  private volatile long packetsAtPing = -1;
  private long packetsAtRound;
  private boolean isSynchronized;
  private boolean isAnswerDue;

  LearnerConnection(Thread handler, long firstSeenAt) {
    this.firstSeenAt = firstSeenAt;
    this.handler = handler;
  }

  /** Called by the leader's thread, before it sends a ping. */
  void onPing() {
    packetsAtPing = ZkAccessors.PACKETS_RECEIVED.getLong(handler);
  }

  boolean isClosed() {
    return !handler.isAlive();
  }

  /** Whether the learner has sent its id and accepted the epoch. */
  boolean isRegistered() {
    return ZkAccessors.FORWARDING_SINCE.getLong(handler) != 0;
  }

  long learnerId() {
    return ZkAccessors.LEARNER_ID.getLong(handler);
  }

  boolean isNewerThan(LearnerConnection other) {
    return firstSeenAt - other.firstSeenAt > 0;
  }

  /**
   * Called once per round. The timeout runs only while a ping is unanswered, so a leader that sends
   * no pings reports none.
   */
  LinkStateMachine.QuorumConnection observe() {
    long packets = ZkAccessors.PACKETS_RECEIVED.getLong(handler);
    boolean hasReceived = packets != packetsAtRound;
    packetsAtRound = packets;
    // A learner answers no pings while it synchronizes, and those packets are not counted.
    isSynchronized |= hasReceived;
    boolean wasAnswerDue = isAnswerDue;
    isAnswerDue = isSynchronized && packetsAtPing == packets;
    return new LinkStateMachine.QuorumConnection(
        hasReceived, wasAnswerDue ? PING_TIMEOUT : LinkStateMachine.QuorumConnection.NO_TIMEOUT);
  }
}
