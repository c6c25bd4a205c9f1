package io.meshspan.instrumentation.pekko;

import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.meshspan.api.Meshspan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.pattern.Patterns;

/** Actor systems in this process that form a cluster over Artery on loopback. */
final class PekkoCluster implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(60);
  static final Duration ASK = Duration.ofSeconds(10);
  static final Key<TracedData<ORSet<String>>> PRESENCE = TracedData.key("presence");

  final List<Node> nodes = new ArrayList<>();

  /** Starts nodes that form a cluster; returns once each sees all others as up. */
  static PekkoCluster of(int size) {
    PekkoCluster cluster = new PekkoCluster();
    for (int i = 1; i <= size; i++) {
      cluster.join("node-" + i);
    }
    cluster.awaitWhole();
    return cluster;
  }

  /** Starts a node that joins the first one. */
  Node join(String nodeId) {
    return join(nodeId, "pekko.cluster.roles = [node-id-" + nodeId + "]");
  }

  /** Starts a node with settings in HOCON, and without a role unless they name one. */
  Node join(String nodeId, String settings) {
    return join(nodeId, settings, PekkoCluster.class.getClassLoader());
  }

  /** Starts a node that reads reference.conf files through a class loader. */
  Node join(String nodeId, String settings, ClassLoader loader) {
    Node node = new Node(nodeId, settings, loader);
    nodes.add(node);
    node.cluster().join(nodes.get(0).cluster().selfAddress());
    return node;
  }

  void awaitWhole() {
    for (Node node : nodes) {
      await()
          .atMost(TIMEOUT)
          .until(() -> node.tracing().reachablePeers().orElse(-1) == nodes.size() - 1);
    }
  }

  Node node(int number) {
    return nodes.get(number - 1);
  }

  @Override
  public void close() {
    nodes.forEach(Node::stop);
  }

  /** An actor system with its recorded spans. */
  static final class Node {
    final String nodeId;
    final Recorded recorded = new Recorded();
    final ActorSystem system;

    private Node(String nodeId, String settings, ClassLoader loader) {
      this.nodeId = nodeId;
      Meshspan meshspan = Meshspan.of(recorded.openTelemetry);
      system =
          ActorSystem.create(
              "traced",
              ActorSystemSetup.create(
                  BootstrapSetup.create(
                          ConfigFactory.parseString(settings).withFallback(config(loader)))
                      .withClassloader(loader),
                  PekkoTracingSetup.of(meshspan, nodeId)));
    }

    private static Config config(ClassLoader loader) {
      return ConfigFactory.parseMap(
              Map.of(
                  "pekko.actor.provider", "cluster",
                  "pekko.loglevel", "OFF",
                  "pekko.stdout-loglevel", "OFF",
                  "pekko.coordinated-shutdown.exit-jvm", "off",
                  "pekko.remote.artery.canonical.hostname", "127.0.0.1",
                  "pekko.remote.artery.canonical.port", 0,
                  "pekko.cluster.gossip-interval", "200ms",
                  "pekko.cluster.leader-actions-interval", "200ms",
                  "pekko.cluster.jmx.multi-mbeans-in-same-jvm", "on"))
          .withFallback(
              ConfigFactory.parseMap(
                  Map.of(
                      "pekko.cluster.periodic-tasks-initial-delay", "0s",
                      "pekko.cluster.unreachable-nodes-reaper-interval", "200ms",
                      "pekko.cluster.distributed-data.gossip-interval", "200ms")))
          .withFallback(ConfigFactory.load(loader));
    }

    Cluster cluster() {
      return Cluster.get(system);
    }

    PekkoTracing tracing() {
      return PekkoTracing.get(system);
    }

    SelfUniqueAddress self() {
      return DistributedData.get(system).selfUniqueAddress();
    }

    /** Changes the replicated set on this node, and waits for the result. */
    void change(UnaryOperator<ORSet<String>> change) {
      TracedData<ORSet<String>> nothing = tracing().traced(PRESENCE, ORSet.create());
      Object answer =
          Patterns.ask(
                  DistributedData.get(system).replicator(),
                  new Replicator.Update<>(
                      PRESENCE, nothing, Replicator.writeLocal(), TracedData.changing(change)),
                  ASK)
              .toCompletableFuture()
              .join();
      if (!(answer instanceof Replicator.UpdateSuccess)) {
        throw new IllegalStateException("not updated: " + answer);
      }
    }

    void add(String element) {
      change(set -> set.add(self(), element));
    }

    /** The current value of this replica; empty if there is none. */
    java.util.Set<String> presence() {
      Object answer =
          Patterns.ask(
                  DistributedData.get(system).replicator(),
                  new Replicator.Get<>(PRESENCE, Replicator.readLocal()),
                  ASK)
              .toCompletableFuture()
              .join();
      return answer instanceof Replicator.GetSuccess<?> found
          ? elements(found.get(found.key()))
          : java.util.Set.of();
    }

    @SuppressWarnings("unchecked") // the initial value
    private static java.util.Set<String> elements(ReplicatedData data) {
      return ((TracedData<ORSet<String>>) data).data().getElements();
    }

    void stop() {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
