package io.meshspan.mesh.gossip;

import com.typesafe.config.ConfigFactory;
import io.meshspan.api.FreePorts;
import io.meshspan.api.Meshspan;
import io.meshspan.mesh.topology.NodeAddresses;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Real nodes' gossip in one process, over Artery on loopback, which can be cut between them. */
final class PartitionedGossip implements AutoCloseable {
  final Map<NodeId, Gossip> nodes = new TreeMap<>();
  private final Map<NodeId, Integer> ports = new TreeMap<>();

  static PartitionedGossip of(int size, OpenTelemetry telemetry) throws IOException {
    PartitionedGossip mesh = new PartitionedGossip();
    System.setProperty("pekko.cluster.jmx.multi-mbeans-in-same-jvm", "on");
    ConfigFactory.invalidateCaches();
    mesh.ports.putAll(freePorts(size));
    List<NodeId> ids = List.copyOf(mesh.ports.keySet());
    for (NodeId id : ids) {
      mesh.nodes.put(
          id,
          Gossip.join(
              id,
              ids,
              new NodeAddresses(Optional.empty(), mesh.ports::get),
              Meshspan.of(telemetry)));
    }
    return mesh;
  }

  /** One for each node, in their order. */
  static Map<NodeId, Integer> freePorts(int size) {
    Map<NodeId, Integer> ports = new TreeMap<>();
    for (int i = 1; i <= size; i++) {
      ports.put(new NodeId(i), FreePorts.one());
    }
    return ports;
  }

  /** From now on this node hears nobody, and nobody hears it. */
  void cutOff(NodeId alone) {
    Set<NodeId> others = new TreeSet<>(nodes.keySet());
    others.remove(alone);
    nodes.forEach(
        (node, gossip) -> gossip.partitionFrom(node.equals(alone) ? others : Set.of(alone)));
  }

  /** And everybody hears everybody again. */
  void heal() {
    nodes.values().forEach(gossip -> gossip.partitionFrom(Set.of()));
  }

  @Override
  public void close() {
    nodes.values().forEach(Gossip::close);
    System.clearProperty("pekko.cluster.jmx.multi-mbeans-in-same-jvm");
    ConfigFactory.invalidateCaches();
  }
}
