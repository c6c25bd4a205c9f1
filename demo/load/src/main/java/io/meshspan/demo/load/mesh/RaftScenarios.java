package io.meshspan.demo.load.mesh;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.raft.CatchUpMode;
import io.meshspan.api.raft.CommitEntriesSpan;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.LeaderElectionSpan;
import io.meshspan.api.raft.LogReplicationSpan;
import io.meshspan.api.raft.PreVoteOutcome;
import io.meshspan.api.raft.PreVoteSpan;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.api.raft.RaftSpans;
import io.meshspan.api.raft.ReplicationOutcome;
import io.meshspan.api.raft.WriteSpan;
import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

/** Replication of the log, and leader elections. */
final class RaftScenarios extends Scenarios {
  private final MeshScenarios mesh;
  private final OpenRequests writes;
  private long term = 7;
  private long index = 4_180;
  private long reportedUntil;

  RaftScenarios(ScenarioContext context, MeshScenarios mesh, OpenRequests writes) {
    super(context);
    this.mesh = mesh;
    this.writes = writes;
  }

  /** The leader replicates and commits pending writes, linked to their requests. */
  void commit() {
    if (writes.isEmpty()) {
      write();
      return;
    }
    SimulatedNode leader = context.leader();
    List<TraceContext> requests = writes.take(random.between(1, 12));
    index += requests.size();
    try (CommitEntriesSpan span = startCommit(leader, requests)) {
      context.take(leader, 200);
      context.atOnce(context.peersOf(leader), follower -> replicate(leader, follower, requests));
      context.take(leader, 150);
      describe(span, RaftRole.LEADER);
      context.fails(span, SimulatedFailure.DISK, "raft-log");
    }
  }

  /** Elections until one is won, which is usually the first. */
  void election() {
    boolean isWon;
    do {
      isWon = campaign();
    } while (!isWon);
    status();
  }

  private boolean campaign() {
    SimulatedNode candidate = context.peerOf(context.leader());
    List<SimulatedNode> peers = context.peersOf(candidate);
    try (PreVoteSpan span = candidate.meshspan().raft().preVote(term, candidate.name())) {
      context.travel();
      span.votesReceived(peers.size() + 1L).outcome(PreVoteOutcome.PASSED);
    }
    term++;
    try (LeaderElectionSpan span =
        candidate.meshspan().raft().leaderElection(term, candidate.name())) {
      int votes = 1;
      for (SimulatedNode peer : peers) {
        boolean isGranted = random.happens(0.85);
        votes += isGranted ? 1 : 0;
        span.vote(peer.name(), isGranted, term);
        mesh.send(candidate, peer, "vote_request", voter -> vote(voter, candidate, isGranted));
      }
      boolean isWon = votes > (peers.size() + 1) / 2;
      span.votesReceived(votes).outcome(isWon ? ElectionOutcome.WON : ElectionOutcome.TIMED_OUT);
      if (isWon) {
        context.elect(candidate);
      } else {
        span.failed(SimulatedFailure.TIMED_OUT.about("a majority"));
      }
      return isWon;
    }
  }

  private void vote(SimulatedNode voter, SimulatedNode candidate, boolean isGranted) {
    RaftSpans raft = voter.meshspan().raft();
    raft.voteDecision(voter.name(), term, candidate.name(), isGranted)
        .groupId("ledger")
        .run(span -> context.take(voter, 80));
  }

  /** Each server reports its role, and its longest flush. */
  void status() {
    // Scenarios overlap in time, but a term must not be reported before an earlier one.
    context.waitUntil(reportedUntil);
    context.atOnce(context.nodes(), this::report);
    reportedUntil = context.now();
  }

  private void report(SimulatedNode node) {
    RaftSpans raft = node.meshspan().raft();
    raft.logFlush().groupId("ledger").run(span -> context.take(node, 900));
    raft.status(term, node.equals(context.leader()) ? RaftRole.LEADER : RaftRole.FOLLOWER)
        .leaderId(context.leader().name())
        .voters(context.names())
        .commitIndex(index)
        .groupId("ledger")
        .run(span -> context.take(node, 5));
  }

  /** A follower that was away catches up, and the session of its client expires. */
  void recovery() {
    SimulatedNode leader = context.leader();
    SimulatedNode follower = context.peerOf(leader);
    follower
        .meshspan()
        .raft()
        .catchUp(follower.name())
        .catchUpMode(CatchUpMode.ENTRIES)
        .leaderId(leader.name())
        .term(term)
        .groupId("ledger")
        .run(span -> context.take(follower, 8_000));
    leader
        .meshspan()
        .raft()
        .sessionExpiry(1)
        .groupId("ledger")
        .run(span -> context.take(leader, 20));
  }

  /** A client sends a write to the leader. */
  private void write() {
    SimulatedNode leader = context.leader();
    mesh.send(
        context.peerOf(leader),
        leader,
        "write_request",
        receiver -> {
          try (WriteSpan write = receiver.meshspan().raft().write()) {
            context.take(receiver, 200);
            writes.add(write.groupId("ledger").trace());
          }
        });
  }

  private void replicate(
      SimulatedNode leader, SimulatedNode follower, List<TraceContext> requests) {
    int entries = requests.size();
    try (LogReplicationSpan request = leader.meshspan().raft().logReplication(follower.name())) {
      context.travel();
      RaftSpans serving = follower.meshspan().raft().continuing(received(request.trace()));
      try (LogReplicationSpan served =
          serving.as(SpanKind.SERVER).logReplication(follower.name())) {
        context.take(follower, 260);
        describe(served, entries, ReplicationOutcome.MATCHED);
        try (CommitEntriesSpan commit = startCommit(follower, requests)) {
          context.take(follower, 120);
          describe(commit, RaftRole.FOLLOWER);
        }
      }
      context.travel();
      boolean isLost = context.fails(request, SimulatedFailure.UNREACHABLE, follower.name());
      describe(
          request, entries, isLost ? ReplicationOutcome.UNREACHABLE : ReplicationOutcome.MATCHED);
    }
  }

  private CommitEntriesSpan startCommit(SimulatedNode node, List<TraceContext> requests) {
    return node.meshspan().raft().linkedTo(requests).commitEntries(requests.size(), index);
  }

  private void describe(CommitEntriesSpan span, RaftRole role) {
    span.term(term).role(role).groupId("ledger");
  }

  private void describe(LogReplicationSpan span, int entries, ReplicationOutcome outcome) {
    span.entriesCount(entries).term(term).logIndex(index).outcome(outcome);
  }
}
