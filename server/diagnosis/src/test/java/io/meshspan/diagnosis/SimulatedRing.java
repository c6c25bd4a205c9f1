package io.meshspan.diagnosis;

import io.meshspan.diagnosis.finding.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The nodes {@code n1}, {@code n2} and so on of a cluster without leaders. Attributes are pairs of
 * a key without {@code replication.}, and a value.
 */
final class SimulatedRing {
  final Scene scene = new Scene();
  final List<String> nodes;
  private final List<Period> periods = new ArrayList<>();

  /** Without attributes, the node is silent. */
  private record Period(int from, int to, String node, List<Object> attributes) {}

  SimulatedRing(int size) {
    nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    nodes.forEach(node -> scene.describe(node, "service.name", "store", "mesh.node.id", node));
  }

  List<String> peersOf(String node) {
    return nodes.stream().filter(each -> !each.equals(node)).toList();
  }

  void status(int from, int to, String node, Object... attributes) {
    periods.add(new Period(from, to, node, List.of(attributes)));
  }

  void peerStatus(int from, int to, String node, String peer, Object... attributes) {
    for (int second = from; second < to; second++) {
      with(scene.span(node, "replication.peer_status", second + 0.4), List.of(attributes))
          .with("replication.peer.id", peer)
          .add();
    }
  }

  void tableStatus(int from, int to, String node, Object... attributes) {
    for (int second = from; second < to; second += 2) {
      with(scene.span(node, "replication.table_status", second), List.of(attributes))
          .with("replication.table.name", "shop.orders")
          .add();
    }
  }

  void stop(int at, String node) {
    scene.span(node, "mesh.node_stop", at).add();
    status(at, Integer.MAX_VALUE, node);
  }

  void kill(int at, String node, String observer) {
    status(at, Integer.MAX_VALUE, node);
    scene.losesLinks(observer, at + 1, node);
  }

  void markDown(int at, String observer, String peer) {
    scene
        .span(observer, "mesh.node_discovery", at)
        .event("mesh.node.lost", "mesh.peer.id", peer)
        .event("mesh.node.discovered", "mesh.peer.id", peer)
        .add();
  }

  List<Finding> run(int seconds) {
    for (int second = 0; second < seconds; second++) {
      for (String node : nodes) {
        addStatus(node, second);
      }
    }
    return scene.findings();
  }

  /** Of two values of an attribute the first counts, so the usual ones come last. */
  private void addStatus(String node, int second) {
    Scene.Draft span = scene.span(node, "replication.ring_status", second + 0.3);
    for (Period each : periods) {
      if (each.node.equals(node) && second >= each.from && second < each.to) {
        if (each.attributes.isEmpty()) {
          return;
        }
        with(span, each.attributes);
      }
    }
    with(span, List.of("node.state", "normal", "node.address", "10.0.0." + node.substring(1)));
    with(span, List.of("datacenter", "eu", "rack", "r1"));
    with(span, List.of("schema.version", "a", "peers.wait", 0.002)).add();
  }

  private static Scene.Draft with(Scene.Draft span, List<Object> attributes) {
    for (int i = 0; i < attributes.size(); i += 2) {
      span.with("replication." + attributes.get(i), attributes.get(i + 1));
    }
    return span;
  }

  /** From this second on, each node of one group gets no answer from any of the other. */
  void cut(int at, List<String> one, List<String> other) {
    silence(at, one, other);
    silence(at, other, one);
  }

  /** Nodes report a few links at first, and all peers once their failure detectors notice. */
  private void silence(int at, List<String> observers, List<String> peers) {
    List<String> inUse = peers.stream().limit(4).toList();
    for (String node : observers) {
      status(at, at + 18, node, "peers.silent", inUse);
      status(
          at + 18,
          Integer.MAX_VALUE,
          node,
          peers.size() > 4 ? "peers.down" : "peers.silent",
          peers);
      for (int second = at; second < at + 60; second += 10) {
        scene.losesLinks(node, second + 0.3, inUse.toArray(String[]::new));
      }
    }
  }
}
