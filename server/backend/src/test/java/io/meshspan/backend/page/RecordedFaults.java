package io.meshspan.backend.page;

import io.meshspan.backend.Backend;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Four minutes of four nodes with scripted faults, in all families. In seconds from the start: bern
 * leads; riga's log is slow from 60 to 90; bern is frozen from 120 to 150, and lima is elected;
 * oslo's log is slow from 130 to 140, which delays writes. The other faults follow from 170.
 */
public final class RecordedFaults {
  private static final List<String> NODES = List.of("bern", "lima", "oslo", "riga");
  private static final long MILLI = 1_000;

  private final long startMillis;
  private final List<TraceScript> traces = new ArrayList<>();

  private RecordedFaults(long startMillis) {
    this.startMillis = startMillis;
  }

  /** Sends the recording as if it had ended five minutes ago, so that no live diagnosis sees it. */
  public static RecordedFaults sendTo(Backend backend) {
    RecordedFaults recording =
        new RecordedFaults(System.currentTimeMillis() / 1_000 * 1_000 - 540_000);
    recording.raft();
    recording.meshAndIdentities();
    recording.ledgerAndVotes();
    recording.learningAndLoops();
    try (Mesh mesh = new Mesh(backend)) {
      recording.traces.forEach(mesh::send);
      mesh.arrives();
    }
    return recording;
  }

  public Instant at(int second) {
    return Instant.ofEpochMilli(startMillis).plusSeconds(second);
  }

  /** The id of the trace of the write at this second. */
  public static String write(int second) {
    return "%032x".formatted(0xa0000 + 2 * second);
  }

  private TraceScript trace(double second) {
    return trace("%032x".formatted(0xb0000 + traces.size()), second);
  }

  private TraceScript trace(String id, double second) {
    TraceScript trace = new TraceScript(id, startMillis + (long) (second * 1_000));
    traces.add(trace);
    return trace;
  }

  private TraceScript.Line single(double second, String node, String name) {
    return trace(second).span(-1, node, name, "INTERNAL", 0, 2 * MILLI);
  }

  private static List<String> running(double second) {
    return second >= 120 && second < 150 ? NODES.subList(1, 4) : NODES;
  }

  private void raft() {
    elect(0, "bern", 3, "won");
    elect(122, "oslo", 4, "timed_out");
    elect(124, "lima", 5, "won");
    for (int half = 2; half < 480; half++) {
      double second = half / 2.0;
      if (second < 120 || second >= 125) {
        replicate(trace("%032x".formatted(0xa0000 + half), second), second, half);
      }
      List<String> running = running(second);
      String origin = running.get(half % running.size());
      TraceScript update = trace(second + 0.2);
      update.span(-1, origin, "crdt.broadcast", "PRODUCER", 0, MILLI).with("crdt.key", "prices");
      running.stream()
          .filter(node -> !node.equals(origin))
          .forEach(
              node ->
                  update.span(
                      0,
                      node,
                      "crdt.merge",
                      "CONSUMER",
                      10 * MILLI * (1 + NODES.indexOf(node)),
                      MILLI));
    }
  }

  private void elect(int second, String node, int term, String outcome) {
    single(second, node, "raft.leader_election")
        .with("raft.term", term)
        .with("raft.election.outcome", outcome)
        .event(
            "raft.vote",
            MILLI,
            Map.of("raft.vote.peer", "riga", "raft.vote.granted", outcome.equals("won")));
  }

  private static void replicate(TraceScript write, double second, int index) {
    String leader = second < 120 ? "bern" : "lima";
    int term = second < 120 ? 3 : 5;
    boolean isDelayed = second >= 130 && second < 140;
    long acknowledged = isDelayed ? 402 * MILLI : 8 * MILLI;
    write
        .span(-1, leader, "PUT /orders", "SERVER", 0, acknowledged + 2 * MILLI)
        .with("http.request.method", "PUT");
    write
        .span(0, leader, "raft.commit", "INTERNAL", acknowledged, MILLI)
        .with("raft.role", "leader")
        .with("raft.term", term)
        .with("raft.commit.index", index);
    long usual = 4 * MILLI;
    for (String follower : NODES.stream().filter(node -> !node.equals(leader)).toList()) {
      boolean isAway = !running(second).contains(follower);
      long took =
          follower.equals("oslo") && isDelayed
              ? 400 * MILLI
              : follower.equals("riga") && second >= 60 && second < 90 ? 300 * MILLI : usual;
      usual += 2 * MILLI;
      TraceScript.Line call =
          write
              .span(
                  0,
                  leader,
                  "raft.log_replicate",
                  "CLIENT",
                  0,
                  isAway ? 1_000 * MILLI : took + 2 * MILLI)
              .with("raft.follower.id", follower)
              .with("raft.term", term)
              .with("raft.replication.outcome", isAway ? "unreachable" : "matched");
      if (isAway) {
        call.failed("no answer");
      } else {
        write.span(call.row(), follower, "raft.log_replicate", "SERVER", MILLI, took);
      }
    }
  }

  private void meshAndIdentities() {
    for (int second = 160; second < 168; second++) {
      TraceScript message = trace(second);
      message
          .span(-1, "oslo", "mesh.message_forward", "PRODUCER", 0, MILLI)
          .with("mesh.next_hop.id", "riga");
      if (second != 163) {
        message
            .span(0, "riga", "mesh.message_forward", "CONSUMER", 30 * MILLI, MILLI)
            .with("mesh.previous_hop.id", "oslo");
      }
    }
    for (List<String> ends : List.of(List.of("oslo", "riga"), List.of("riga", "oslo"))) {
      single(170, ends.get(0), "mesh.link_change")
          .with("mesh.peer.id", ends.get(1))
          .with("mesh.link.state", "down");
      single(185, ends.get(0), "mesh.link_change")
          .with("mesh.peer.id", ends.get(1))
          .with("mesh.link.state", "up")
          .with("mesh.link.round_trip_time", 0.06);
    }
    NODES.forEach(
        node ->
            single(1, node, "spiffe.svid_fetch")
                .with("spiffe.id", "spiffe://cities/" + node)
                .with("spiffe.svid.ttl", 200));
    trace(205)
        .span(-1, "lima", "spiffe.mtls_handshake", "SERVER", 0, MILLI)
        .with("spiffe.client.id", "spiffe://cities/oslo")
        .with("spiffe.handshake.outcome", "expired")
        .with("spiffe.refused.id", "spiffe://cities/oslo")
        .failed("certificate expired");
  }

  private void ledgerAndVotes() {
    for (int height = 1; height < 12; height++) {
      single(10 * height, "lima", "ledger.block_create")
          .with("ledger.block.height", height)
          .with("ledger.block.transactions", height % 3);
    }
    single(195, "bern", "ledger.state_sync")
        .with("ledger.sync.peer", "lima")
        .with("ledger.sync.from_height", 8)
        .with("ledger.sync.to_height", 11);
    single(196, "riga", "contract.call")
        .with("contract.function", "pay(uint256)")
        .with("contract.call.outcome", "reverted")
        .with("contract.gas.used", 31_000)
        .failed("NoFunds(7)");
    single(190, "bern", "dao.proposal_create")
        .with("dao.proposal.id", "p-42")
        .with("dao.proposal.type", "raise_fee");
    single(192, "riga", "dao.vote_cast")
        .with("dao.proposal.id", "p-42")
        .with("dao.vote.choice", "for")
        .with("dao.vote.weight", 30);
    single(200, "bern", "dao.quorum_check")
        .with("dao.proposal.id", "p-42")
        .with("dao.votes.received", 30)
        .with("dao.votes.needed", 50)
        .with("dao.quorum.reached", false);
  }

  private void learningAndLoops() {
    NODES.forEach(
        node ->
            single(210, node, "fl.local_training").with("fl.client.id", node).with("fl.round", 9));
    single(212, "bern", "fl.aggregation")
        .with("fl.round", 9)
        .with("fl.loss", 0.31)
        .event("fl.outlier", MILLI, Map.of("fl.client.id", "riga"));
    single(214, "oslo", "ml.evaluation")
        .with("ml.model.name", "demand")
        .with("ml.evaluation.accuracy", 0.87)
        .with("ml.evaluation.examples", 400);
    single(216, "lima", "ebpf.buffer_read")
        .with("ebpf.events.count", 90)
        .with("ebpf.events.lost", 12);
    single(218, "riga", "mape_k.cycle")
        .with("mape_k.cycle.number", 44)
        .with("mape_k.cycle.outcome", "failed")
        .failed("the monitor timed out");
    single(223, "riga", "mape_k.cycle")
        .with("mape_k.cycle.number", 45)
        .with("mape_k.cycle.outcome", "healthy");
  }
}
