package io.meshspan.demo.load.mesh;

import io.meshspan.api.crdt.CrdtBroadcastSpan;
import io.meshspan.api.crdt.CrdtMergeSpan;
import io.meshspan.api.propagation.TraceContext;
import java.util.List;

/** Replicated data types: a node broadcasts a change, and its peers merge it. */
final class CrdtScenarios extends Scenarios {
  private static final ZipfDistribution<Replicated> OBJECTS =
      ZipfDistribution.of(
          1.0,
          List.of(
              new Replicated("lww_map", "presence"),
              new Replicated("or_set", "link-table"),
              new Replicated("g_counter", "messages-seen"),
              new Replicated("pn_counter", "credits"),
              new Replicated("lww_map", "settings"),
              new Replicated("or_set", "known-services")));

  CrdtScenarios(ScenarioContext context) {
    super(context);
  }

  /** A broadcast that one of the peers may forward. */
  void gossip() {
    SimulatedNode node = context.anyNode();
    broadcast(node, random.oneOf(OBJECTS), 2);
  }

  /** All replicas report the same state. */
  void status() {
    String key = random.oneOf(OBJECTS).key();
    String hash = random.hash();
    context.atOnce(
        context.nodes(),
        node ->
            node.meshspan().crdt().crdtStatus(hash).key(key).run(span -> context.take(node, 5)));
  }

  /** A broadcast that no peer forwards. */
  void broadcast(SimulatedNode node) {
    broadcast(node, random.oneOf(OBJECTS), 1);
  }

  private void broadcast(SimulatedNode node, Replicated object, int rounds) {
    List<SimulatedNode> peers = context.peersOf(node);
    TraceContext sent;
    try (CrdtBroadcastSpan span = node.meshspan().crdt().crdtBroadcast(object.type())) {
      context.take(node, 110);
      span.key(object.key()).peersCount(peers.size()).deltaSize(random.around(300));
      sent = span.trace();
    }
    int chosen = random.happens(0.25) ? random.between(0, peers.size() - 1) : -1;
    SimulatedNode forwarder = rounds > 1 && chosen >= 0 ? peers.get(chosen) : node;
    context.atOnce(
        peers,
        peer -> {
          context.travel();
          merge(peer, object, received(sent), peer.equals(forwarder));
        });
  }

  private void merge(
      SimulatedNode node, Replicated object, TraceContext cause, boolean isForwarded) {
    try (CrdtMergeSpan span =
        node.meshspan().crdt().continuing(cause).crdtMerge(object.type(), node.name())) {
      context.take(node, 80);
      span.key(object.key()).changesCount(random.between(0, 4));
      span.mergeConflict(random.happens(0.04));
      if (!context.fails(span, SimulatedFailure.OVERLOADED, node.name()) && isForwarded) {
        broadcast(node, object, 1);
      }
    }
  }

  private record Replicated(String type, String key) {}
}
