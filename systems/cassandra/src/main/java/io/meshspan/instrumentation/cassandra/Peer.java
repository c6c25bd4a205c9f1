package io.meshspan.instrumentation.cassandra;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.replication.PeerStatusSpan;
import io.meshspan.instrumentation.common.server.NodeSpans;

/** What the node has seen of one peer over time. */
final class Peer {
  private static final long LONG_WAIT = SECOND / 10;

  /** Cassandra's timestamps are accurate to some milliseconds. */
  private static final long MIN_CLOCK_LEAD = SECOND / 10;

  enum Membership {
    /** Not alive since the agent's start, for a reason that the node does not know. */
    NOT_SEEN,
    UP,
    LOST,
    STOPPED,
    REMOVED
  }

  final String name;
  final DirectLink link = new DirectLink();
  private final CounterGrowth timeouts = new CounterGrowth();
  private final CounterGrowth hints = new CounterGrowth();
  private Membership membership = Membership.NOT_SEEN;
  private PeerReading latest;
  private long longestWait;
  private long clockLead;
  private int secondsUnreported;

  Peer(String name) {
    this.name = name;
  }

  /** {@code isSteady} is false just after a pause of this node, whose waits then prove nothing. */
  void update(PeerReading reading, MembershipChanges changes, boolean isSteady, long now) {
    latest = reading;
    updateMembership(changes);
    timeouts.update(reading.traffic().timeouts());
    hints.update(reading.hints().created());
    clockLead = Math.max(clockLead, reading.clockLead());
    if (!isExpected()) {
      link.release();
    } else if (!isSteady) {
      link.restart(reading.traffic(), now);
    } else {
      link.update(reading.traffic(), reading.waits().count(), now);
      longestWait = Math.max(longestWait, reading.isLocal() ? reading.waits().longest() : 0);
    }
  }

  /** A peer that restarts is not alive for a moment, but is not marked down for that. */
  private void updateMembership(MembershipChanges changes) {
    if (latest.status() == PeerReading.Status.SHUT_DOWN) {
      if (isExpected()) {
        changes.left(name);
      }
      membership = Membership.STOPPED;
      return;
    }
    if (latest.wasMarkedDown() && membership == Membership.UP) {
      changes.lost(name);
      membership = Membership.LOST;
    }
    if (latest.status() == PeerReading.Status.ALIVE && membership != Membership.UP) {
      changes.discovered(name, membership == Membership.LOST);
      membership = Membership.UP;
    }
  }

  void remove(MembershipChanges changes) {
    if (membership != Membership.REMOVED) {
      changes.left(name);
    }
    membership = Membership.REMOVED;
    link.release();
  }

  Membership membership() {
    return membership;
  }

  /** Whether it has been alive, and has announced no stop since. */
  boolean isExpected() {
    return membership == Membership.UP || membership == Membership.LOST;
  }

  boolean isAnswering() {
    return membership == Membership.UP && !link.isDown();
  }

  boolean isLocal() {
    return latest.isLocal();
  }

  long longestWait() {
    return longestWait;
  }

  boolean needsStatus() {
    return longestWait >= LONG_WAIT
        || timeouts.hasGrown()
        || hints.hasGrown()
        || clockLead >= MIN_CLOCK_LEAD
        || (!isAnswering() && latest.hints().age() > 0);
  }

  /**
   * Slow peers come first, since only an unbroken series proves them slow. The others take turns.
   */
  long priority() {
    return isAnswering() && longestWait >= LONG_WAIT ? longestWait : secondsUnreported;
  }

  void reportStatus(NodeSpans spans) {
    PeerStatusSpan span =
        spans
            .replication(spans.now())
            .peerStatus(name)
            .pendingRequests(latest.waits().count())
            .timeouts(timeouts.take());
    if (isLocal()) {
      span.peerWait(longestWait / 1e9);
    }
    // Old hints are no problem while they are only being delivered.
    if (latest.hints().age() > 0 && (hints.hasGrown() || !isAnswering())) {
      span.hintAge(latest.hints().age() / 1e9).hintWindow(latest.hints().window() / 1e9);
    }
    if (clockLead >= MIN_CLOCK_LEAD) {
      span.clockLead(clockLead / 1e9);
    }
    spans.end(span.createdHints(hints.take()), spans.now());
    secondsUnreported = 0;
  }

  void endSecond() {
    longestWait = 0;
    clockLead = 0;
    secondsUnreported++;
  }
}
