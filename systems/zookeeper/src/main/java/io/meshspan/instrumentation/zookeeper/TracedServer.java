package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.raft.RaftProtocol;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.RaftGroup;
import io.meshspan.instrumentation.common.server.RaftMember;
import io.meshspan.instrumentation.common.server.RaftStatus;
import io.meshspan.instrumentation.common.server.Reporter;
import io.meshspan.instrumentation.common.server.ServerIdentity;

/** The server that this JVM traces. It keeps the phase, on which all else depends. Thread-safe. */
final class TracedServer {
  static final RaftGroup ENSEMBLE = new RaftGroup(RaftProtocol.ZAB, "ensemble");

  final Peer peer;
  final Reporter reporter;
  final RaftMember member;
  final Elections elections;
  final CatchUps catchUps;
  final Proposals proposals;
  final SessionExpiries expiries = new SessionExpiries();
  final QuorumLinks links;

  private volatile Phase phase;
  private volatile RaftRole role;

  private TracedServer(Peer peer) {
    this.peer = peer;
    // No cluster id: the list of members differs between servers, and changes.
    reporter = new Reporter(new ServerIdentity("zookeeper", peer.id(), ""));
    reporter.everyRound(this::report); // first, so that the member's status is fresh
    member = new RaftMember(reporter, ENSEMBLE);
    elections = new Elections(peer, member);
    catchUps = new CatchUps(peer, reporter);
    proposals = new Proposals(peer, member.log());
    links = new QuorumLinks(peer);
  }

  /** Starts to trace a {@code QuorumPeer}, in whatever phase it is. */
  static TracedServer start(Object quorumPeer) {
    TracedServer server = new TracedServer(new Peer(quorumPeer));
    server.onPhase(server.peer.phase());
    server.reporter.start();
    return server;
  }

  /** Whether it serves under a leader, and acknowledges proposals. */
  boolean isFollowing() {
    return role == RaftRole.FOLLOWER && phase == Phase.BROADCAST;
  }

  /** Repeating a phase is harmless. An election is repeated if the chosen leader cannot start. */
  synchronized void onPhase(Phase next) {
    elections.onPhase(next);
    if (next != phase) {
      catchUps.onPhase(next);
      proposals.onPhase();
      expiries.onPhase();
      phase = next;
      role = roleIn(next);
      updateStatus();
    }
  }

  private RaftRole roleIn(Phase current) {
    if (peer.isObserver()) {
      return RaftRole.OBSERVER;
    }
    if (peer.isLeading()) {
      return current == Phase.BROADCAST ? RaftRole.LEADER : RaftRole.CANDIDATE;
    }
    return current == Phase.ELECTION ? RaftRole.CANDIDATE : RaftRole.FOLLOWER;
  }

  private void updateStatus() {
    long leaderId =
        phase != Phase.BROADCAST
            ? RaftStatus.NO_LEADER
            : role == RaftRole.LEADER ? peer.id() : peer.leaderId();
    member.update(new RaftStatus(role, peer.epoch(), leaderId, peer.voters()));
  }

  private void report(NodeSpans spans) {
    if (!peer.isRunning()) { // an application that embeds ZooKeeper lives on
      reporter.stop("the server was shut down");
      return;
    }
    synchronized (this) {
      updateStatus(); // a reconfiguration changes the voters within a phase
      proposals.refresh(role);
    }
    expiries.report(spans);
    links.report(spans, phase);
  }
}
