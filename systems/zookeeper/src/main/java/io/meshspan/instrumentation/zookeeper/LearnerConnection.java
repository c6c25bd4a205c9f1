package io.meshspan.instrumentation.zookeeper;

import io.meshspan.instrumentation.common.server.Reporter;

/** A leader's connection to a follower or an observer: ZooKeeper's {@code LearnerHandler}. */
final class LearnerConnection {
  /** How long a ping may stay unanswered. */
  private static final long PATIENCE = 2 * Reporter.SECOND;

  private final Thread handler;
  private final long seenAt = System.nanoTime();
  private volatile long packetsAtPing = -1;
  private long packetsAtRound;
  private boolean isSynchronized;
  private boolean isAnswerDue;

  LearnerConnection(Thread handler) {
    this.handler = handler;
  }

  /** Called by the leader's thread, before it sends a ping. */
  void onPing() {
    packetsAtPing = Fields.PACKETS_RECEIVED.getLong(handler);
  }

  boolean isClosed() {
    return !handler.isAlive();
  }

  /** Whether the learner has said who it is, and has accepted the epoch. */
  boolean isRegistered() {
    return Fields.FORWARDING_SINCE.getLong(handler) != 0;
  }

  long learnerId() {
    return Fields.LEARNER_ID.getLong(handler);
  }

  boolean isNewerThan(LearnerConnection other) {
    return seenAt - other.seenAt > 0;
  }

  /** Called by the reporter, once a round. A leader that sends no pings blames nobody. */
  Link.Quorum observe() {
    long packets = Fields.PACKETS_RECEIVED.getLong(handler);
    boolean hasReceived = packets != packetsAtRound;
    packetsAtRound = packets;
    // A learner answers no pings while it synchronizes, and those packets are not counted.
    isSynchronized |= hasReceived;
    boolean wasAnswerDue = isAnswerDue;
    isAnswerDue = isSynchronized && packetsAtPing == packets;
    return new Link.Quorum(hasReceived, wasAnswerDue ? PATIENCE : Link.Quorum.UNLIMITED);
  }
}
