package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.instrumentation.common.server.ElectionAttempt;
import io.meshspan.instrumentation.common.server.RaftMember;
import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.Collection;

/**
 * Reports a voter's {@code raft.leader_election}. The span starts when the server loses its leader.
 * It ends when the server serves clients again, or fails to establish itself as leader.
 * Thread-safe.
 */
final class ZabElections {
  private final QuorumPeerView peer;
  private final SpanReporter reporter;
  private final RaftMember member;

  /** Null while the server serves clients. */
  private ElectionAttempt attempt;

  private boolean isChosen;
  private long chosenAt;
  private long epochWhenChosen;

  ZabElections(QuorumPeerView peer, SpanReporter reporter, RaftMember member) {
    this.reporter = reporter;
    this.peer = peer;
    this.member = member;
  }

  /**
   * Called when leader election has chosen this server.
   *
   * @param votes ZooKeeper's {@code SyncedLearnerTracker}; null if an oracle has decided
   */
  synchronized void onChosen(Object votes) {
    markChosen();
    if (votes != null) {
      for (Object voteSet : (Collection<?>) ZkAccessors.VOTE_SETS.get(votes)) {
        for (Object voter : (Collection<?>) ZkAccessors.VOTE_SET_IDS.get(voteSet)) {
          attempt.voted(voter.toString(), true);
        }
      }
    }
  }

  synchronized void onPhaseChange(ZabPhase phase) {
    switch (phase) {
      case ELECTION -> {
        if (isChosen) {
          endFailedLeadership();
        }
        ensureStarted();
      }
      case DISCOVERY, SYNCHRONIZATION -> {
        ensureStarted();
        if (peer.isLeading()) {
          markChosen(); // a reconfiguration appoints a leader without votes
        }
      }
      case BROADCAST -> end(peer.epoch(), isChosen ? ElectionOutcome.WON : ElectionOutcome.JOINED);
    }
  }

  private void ensureStarted() {
    if (attempt == null) {
      attempt = member.startElection();
    }
  }

  private void markChosen() {
    ensureStarted();
    if (!isChosen) {
      isChosen = true;
      chosenAt = reporter.nanoTime();
      epochWhenChosen = peer.phase() == ZabPhase.SYNCHRONIZATION ? 0 : peer.acceptedEpoch();
    }
  }

  private void endFailedLeadership() {
    // A leader proposes no epoch until a majority connects. Report the one that it would have
    // proposed.
    long epoch = Math.max(peer.acceptedEpoch(), epochWhenChosen + 1);
    // ZooKeeper counts in whole milliseconds, so its wait can end a little early.
    boolean hasTimedOut = reporter.nanoTime() - chosenAt > peer.initLimitNanos() * 9 / 10;
    end(epoch, hasTimedOut ? ElectionOutcome.TIMED_OUT : ElectionOutcome.LOST);
  }

  private void end(long epoch, ElectionOutcome outcome) {
    if (attempt != null && !peer.isObserver()) {
      attempt.endElection(epoch, outcome);
    }
    attempt = null;
    isChosen = false;
  }
}
