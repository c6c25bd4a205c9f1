package io.meshspan.mesh.node;

import io.meshspan.mesh.topology.NodeId;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The messages that a node sends: reports about its links, and greetings. */
record Workload(NodeContext context, RandomGenerator random) {
  /** Sends a message to a random peer. */
  void sendOne() {
    List<NodeId> peers = context.activePeers();
    NodeId destination = peers.get(random.nextInt(peers.size()));
    if (random.nextInt(4) == 0) {
      context
          .forwarder()
          .send(destination, "hello", "hello " + destination + ", this is " + context.self());
    } else {
      context.forwarder().send(destination, "telemetry", telemetry());
    }
  }

  private String telemetry() {
    return context.links().qualities().entrySet().stream()
        .map(link -> context.self() + "--" + link.getKey() + " " + link.getValue())
        .collect(Collectors.joining("\n", "links of " + context.self() + ":\n", ""));
  }
}
