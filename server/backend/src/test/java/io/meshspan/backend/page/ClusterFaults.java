package io.meshspan.backend.page;

import io.meshspan.backend.Backend;
import java.util.ArrayList;
import java.util.List;

/**
 * A minute of two clusters with scripted faults, as the agent records them. In the mesh "kafka",
 * kafka-2 has a slow disk from second 20, and is out of sync from 40; kafka-4 does not vote. In the
 * mesh "zookeeper", the leader stands still from 20 to 30, and a new epoch begins at 26.
 */
public final class ClusterFaults {
  private static final int SECONDS = 60;
  private static final long MILLI = 1_000;

  private final long startMillis = System.currentTimeMillis() / 60_000 * 60_000 - 420_000;
  private final List<TraceScript> traces = new ArrayList<>();

  private ClusterFaults() {}

  /** Sends the recording as if it had ended some minutes ago, so that no live diagnosis sees it. */
  public static ClusterFaults sendTo(Backend backend) {
    ClusterFaults recording = new ClusterFaults();
    for (int second = 0; second < SECONDS; second++) {
      recording.kafka(second);
      recording.zooKeeper(second);
    }
    recording.events();
    try (Mesh mesh = new Mesh(backend)) {
      recording.traces.forEach(mesh::send);
      mesh.arrives();
    }
    return recording;
  }

  /** In epoch nanoseconds. */
  public long start() {
    return startMillis * 1_000_000;
  }

  public long end() {
    return start() + SECONDS * 1_000_000_000L;
  }

  private TraceScript trace(int second) {
    TraceScript trace =
        new TraceScript(
            "%032x".formatted(0xc0000 + traces.size()), startMillis + second * 1_000L + 100);
    traces.add(trace);
    return trace;
  }

  /** The mesh is the first part of the node's name. */
  private static String inMesh(String node) {
    return node + "@" + node.substring(0, node.indexOf('-'));
  }

  private TraceScript.Line single(int second, String node, String name, long millis) {
    return trace(second).span(-1, inMesh(node), name, "INTERNAL", 0, millis * MILLI);
  }

  private TraceScript.Line raft(int second, String node, String name, long millis) {
    boolean isKafka = node.startsWith("kafka");
    return single(second, node, name, millis)
        .with("raft.group.id", isKafka ? "metadata" : "ensemble")
        .with("raft.protocol", isKafka ? "kraft" : "zab");
  }

  private void kafka(int second) {
    for (int id = 1; id <= 4; id++) {
      String node = "kafka-" + id;
      raft(second, node, "raft.status", 0)
          .with("raft.term", 7)
          .with("raft.role", id == 1 ? "leader" : id == 4 ? "observer" : "follower")
          .with("raft.leader.id", "kafka-1")
          .with("raft.commit.index", 2 * second);
      TraceScript.Line status =
          single(second, node, "replication.status", 0)
              .with("replication.partitions.leading", 250)
              .with("replication.partitions.following", 500);
      if (second >= 40 && id != 2) {
        status
            .with("replication.partitions.under_replicated", 100)
            .with("replication.under_replicated.names", List.of("orders-" + id))
            .with("replication.out_of_sync.brokers", List.of("kafka-2"));
      }
      probe(second, id);
    }
  }

  private void probe(int second, int leader) {
    String node = inMesh("kafka-" + leader);
    long slowest = second >= 20 && leader != 2 ? 320 : 3;
    TraceScript trace = trace(second);
    trace
        .span(-1, node, "replication.commit", "INTERNAL", 0, (slowest + 1) * MILLI)
        .with("messaging.destination.name", second % 2 == 0 ? "orders" : "payments")
        .with("messaging.destination.partition.id", Integer.toString(leader))
        .with("replication.trigger", "probe")
        .with("replication.outcome", "completed");
    for (int follower = 1; follower <= 4; follower++) {
      if (follower != leader) {
        trace
            .span(
                0, node, "replication.fetch", "INTERNAL", 0, (follower == 2 ? slowest : 3) * MILLI)
            .with("replication.follower.id", "kafka-" + follower);
      }
    }
  }

  private void zooKeeper(int second) {
    for (int id = 1; id <= 3; id++) {
      if (id == 1 && second >= 20 && second < 30) {
        continue;
      }
      int leader = second < 22 ? 1 : second < 26 ? 0 : 2;
      TraceScript.Line status =
          raft(second, "zookeeper-" + id, "raft.status", 0)
              .with("raft.term", leader == 2 ? 2 : 1)
              .with("raft.role", leader == 0 ? "candidate" : id == leader ? "leader" : "follower")
              .with("raft.commit.index", leader == 2 ? second - 25 : 5_000 + Math.min(second, 19));
      if (leader > 0) {
        status.with("raft.leader.id", "zookeeper-" + leader);
      }
    }
  }

  private void events() {
    single(21, "kafka-2", "replication.slow_io", 310).with("replication.disk.operation", "append");
    for (String leader : List.of("kafka-1", "kafka-3", "kafka-4")) {
      single(40, leader, "replication.in_sync_change", 0)
          .with("replication.follower.id", "kafka-2")
          .with("replication.in_sync.change", "removed")
          .with("replication.partitions.count", 100);
    }
    single(20, "zookeeper-1", "mesh.node_pause", 10_000).with("mesh.pause.gc_time", 9.5);
    link(22, "zookeeper-3", "zookeeper-1", "down");
    link(26, "zookeeper-3", "zookeeper-1", "unused");
    link(26, "zookeeper-3", "zookeeper-2", "up");
    raft(22, "zookeeper-3", "raft.leader_election", 3_500)
        .with("raft.term", 2)
        .with("raft.election.outcome", "joined");
    raft(30, "zookeeper-1", "raft.catch_up", 400)
        .with("raft.leader.id", "zookeeper-2")
        .with("raft.catch_up.mode", "snapshot");
    raft(35, "zookeeper-2", "raft.session_expiry", 0).with("raft.sessions.count", 12);
    raft(40, "zookeeper-3", "raft.log_flush", 700);
    TraceScript probe = trace(41);
    probe
        .span(-1, inMesh("zookeeper-2"), "raft.commit", "INTERNAL", 0, 2 * MILLI)
        .with("raft.protocol", "zab");
    probe
        .span(0, inMesh("zookeeper-2"), "raft.log_replicate", "CLIENT", 0, 2 * MILLI)
        .with("raft.protocol", "zab")
        .with("raft.follower.id", "zookeeper-3");
  }

  private void link(int second, String node, String peer, String state) {
    single(second, node, "mesh.link_change", 0)
        .with("mesh.peer.id", peer)
        .with("mesh.link.state", state);
  }
}
