package io.meshspan.examples;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mesh.MeshSpans;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.LeaderElectionSpan;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.api.raft.RaftSpans;
import io.opentelemetry.api.trace.SpanKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Raft's leader election, without a log. One thread calls it for each message and timer. */
final class AsyncRaftNode {
  enum Type {
    REQUEST_VOTE,
    GRANT,
    REFUSE,
    HEARTBEAT
  }

  record Message(
      String id, String from, String to, Type type, long term, Map<String, String> trace) {}

  /** Stands for the state on disk, which outlasts a restart. */
  static final class Disk {
    long term;
    String votedFor = "";
  }

  private final String id;
  private final List<String> peers;
  private final Disk disk;
  private final Consumer<Message> network;
  private final MeshSpans mesh;
  private final RaftSpans raft;
  private final Set<String> votes = new HashSet<>();
  private RaftRole role = RaftRole.FOLLOWER;
  private LeaderElectionSpan election;
  private long sent;

  AsyncRaftNode(
      Meshspan meshspan, String id, List<String> voters, Disk disk, Consumer<Message> network) {
    this.id = id;
    this.peers = voters.stream().filter(each -> !each.equals(id)).toList();
    this.disk = disk;
    this.network = network;
    this.mesh = meshspan.mesh();
    this.raft = meshspan.raft();
  }

  private void send(TraceContext cause, String to, Type type) {
    String messageId = id + "-" + ++sent;
    var sender = mesh.continuing(cause).as(SpanKind.PRODUCER);
    try (var span = sender.messageForwarding(id, to, messageId)) {
      span.messageType(type.name()).nextHopId(to);
      network.accept(new Message(messageId, id, to, type, disk.term, span.trace().toHeaders()));
    }
  }

  void receive(Message message) {
    if (message.type() == Type.HEARTBEAT) { // too frequent for spans
      handle(message);
      return;
    }
    var receiver = mesh.continuing(TraceContext.fromHeaders(message.trace())).as(SpanKind.CONSUMER);
    try (var span = receiver.messageForwarding(message.from(), id, message.id())) {
      span.messageType(message.type().name()).previousHopId(message.from());
      handle(message); // its spans and replies join the sender's trace
    }
  }

  private void onRequestVote(Message request) {
    boolean isGranted = vote(request.term(), request.from());
    send(TraceContext.current(), request.from(), isGranted ? Type.GRANT : Type.REFUSE);
  }

  private boolean vote(long term, String candidate) {
    boolean isGranted =
        term == disk.term && (disk.votedFor.isEmpty() || disk.votedFor.equals(candidate));
    if (isGranted) {
      disk.votedFor = candidate; // flush it before the span and the reply
    }
    raft.voteDecision(id, term, candidate, isGranted).close();
    return isGranted;
  }

  void onElectionTimeout() {
    endElection(ElectionOutcome.TIMED_OUT);
    enter(disk.term + 1);
    election = raft.root().detached().leaderElection(disk.term, id);
    become(RaftRole.CANDIDATE, "");
    vote(disk.term, id);
    votes.add(id);
    peers.forEach(peer -> send(election.trace(), peer, Type.REQUEST_VOTE));
  }

  private void endElection(ElectionOutcome outcome) {
    if (election != null) {
      election.votesReceived(votes.size()).outcome(outcome).close();
      election = null;
    }
  }

  void onHeartbeatTimeout() {
    if (role == RaftRole.LEADER) {
      peers.forEach(
          peer -> network.accept(new Message("", id, peer, Type.HEARTBEAT, disk.term, Map.of())));
    }
  }

  private void handle(Message message) {
    if (message.term() > disk.term) {
      endElection(ElectionOutcome.LOST);
      enter(message.term());
      become(RaftRole.FOLLOWER, "");
    }
    if (message.type() == Type.REQUEST_VOTE) {
      onRequestVote(message);
    } else if (message.type() == Type.GRANT && message.term() == disk.term) {
      onGrant(message.from());
    } else if (message.type() == Type.HEARTBEAT && message.term() == disk.term) {
      endElection(ElectionOutcome.LOST);
      become(RaftRole.FOLLOWER, message.from());
    }
  }

  private void onGrant(String voter) {
    votes.add(voter);
    if (role == RaftRole.CANDIDATE && 2 * votes.size() > peers.size() + 1) {
      endElection(ElectionOutcome.WON);
      become(RaftRole.LEADER, id);
    }
  }

  private void enter(long term) {
    disk.term = term;
    disk.votedFor = "";
    votes.clear();
  }

  private void become(RaftRole next, String leader) {
    role = next;
    try (var status = raft.status(disk.term, role)) {
      if (!leader.isEmpty()) {
        status.leaderId(leader);
      }
    }
  }
}
