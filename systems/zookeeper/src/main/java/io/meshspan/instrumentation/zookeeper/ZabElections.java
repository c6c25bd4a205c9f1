package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.instrumentation.common.server.Candidacy;
import io.meshspan.instrumentation.common.server.RaftMember;
import java.util.Collection;

/**
 * Reports a voter's {@code raft.leader_election}: from the loss of its leader until it serves
 * again, or until it fails to establish itself as leader. Thread-safe.
 */
final class Elections {
  private final Peer peer;
  private final RaftMember member;

  /** Null while the server serves. */
  private Candidacy candidacy;

  private boolean isChosen;
  private long chosenAt;
  private long epochWhenChosen;

  Elections(Peer peer, RaftMember member) {
    this.peer = peer;
    this.member = member;
  }

  /**
   * The servers have agreed on this one as their leader.
   *
   * @param votes ZooKeeper's {@code SyncedLearnerTracker}; null if an oracle has decided
   */
  synchronized void onChosen(Object votes) {
    choose();
    if (votes != null) {
      for (Object voteSet : (Collection<?>) Fields.VOTE_SETS.get(votes)) {
        for (Object voter : (Collection<?>) Fields.VOTE_SET_IDS.get(voteSet)) {
          candidacy.voted((Long) voter, true);
        }
      }
    }
  }

  synchronized void onPhase(Phase phase) {
    switch (phase) {
      case ELECTION -> {
        if (isChosen) {
          fail();
        }
        stand();
      }
      case DISCOVERY, SYNCHRONIZATION -> {
        stand();
        if (peer.isLeading()) {
          choose(); // a reconfiguration appoints a leader without votes
        }
      }
      case BROADCAST -> end(peer.epoch(), isChosen ? ElectionOutcome.WON : ElectionOutcome.JOINED);
    }
  }

  private void stand() {
    if (candidacy == null) {
      candidacy = member.stand();
    }
  }

  private void choose() {
    stand();
    if (!isChosen) {
      isChosen = true;
      chosenAt = System.nanoTime();
      epochWhenChosen = peer.phase() == Phase.SYNCHRONIZATION ? 0 : peer.acceptedEpoch();
    }
  }

  private void fail() {
    // Without a majority's answer a leader proposes no epoch. It would have been the next one.
    long epoch = Math.max(peer.acceptedEpoch(), epochWhenChosen + 1);
    // ZooKeeper counts in whole milliseconds, so its wait can end a little early.
    boolean hasTimedOut = System.nanoTime() - chosenAt > peer.initLimitNanos() * 9 / 10;
    end(epoch, hasTimedOut ? ElectionOutcome.TIMED_OUT : ElectionOutcome.LOST);
  }

  private void end(long epoch, ElectionOutcome outcome) {
    if (candidacy != null && !peer.isObserver()) {
      candidacy.endElection(epoch, outcome);
    }
    candidacy = null;
    isChosen = false;
  }
}
