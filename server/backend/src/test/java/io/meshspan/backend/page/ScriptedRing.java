package io.meshspan.backend.page;

import io.meshspan.backend.Backend;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Forty seconds of a ring in the mesh "main", with scripted faults from second 10.
 *
 * <p>With three nodes, the link between 0 and 1 is cut, and a table has a hot partition. With 100,
 * node 2 is also slow, 3 has crashed, 4 has another schema, 5 has left, and 6 joins. The last rack
 * is cut off from second 15 to 29.
 */
public final class ScriptedRing {
  private static final int SECONDS = 40;
  private static final int LAST_RACK = 84;

  private final long startMillis = System.currentTimeMillis() / 60_000 * 60_000 - 420_000;
  private final List<TraceScript> traces = new ArrayList<>();
  private final int size;

  private ScriptedRing(int size) {
    this.size = size;
  }

  /** Sends the spans as if they had ended some minutes ago, so that no live diagnosis sees them. */
  public static ScriptedRing sendTo(Backend backend, int size) {
    ScriptedRing ring = new ScriptedRing(size);
    for (int second = 0; second < SECONDS; second++) {
      for (int node = 0; node < size; node++) {
        if (node != 3 || second < 10) {
          ring.report(second, node);
        }
      }
    }
    try (Mesh mesh = new Mesh(backend)) {
      ring.traces.forEach(mesh::send);
      mesh.arrives();
    }
    return ring;
  }

  public static String id(int node) {
    return "cassandra-%08x".formatted((node + 1) * 0x9e3779b1);
  }

  /** In epoch nanoseconds. */
  public long timeOf(int second) {
    return (startMillis + second * 1_000L) * 1_000_000;
  }

  private void report(int second, int node) {
    boolean hasFaults = second >= 10;
    boolean isLarge = size > 3;
    boolean isSplit = second >= 15 && second < 30;
    TraceScript.Line status =
        span(second, node, "ring_status")
            .with(
                "replication.node.state",
                hasFaults && node == 5 ? "left" : node == 6 ? "joining" : "normal")
            .with("replication.datacenter", node < 50 ? "eu-west" : "us-east")
            .with("replication.rack", "rack" + (1 + node % 50 / 17))
            .with("replication.node.address", "10.0." + node / 50 + "." + (1 + node % 50) + ":7000")
            .with("replication.schema.version", hasFaults && node == 4 ? "91d2f0c4" : "5e0c7a1b")
            .with("replication.peers.count", size - (hasFaults && isLarge ? 2 : 1))
            .with("replication.peers.wait", 0.002)
            .with("replication.log.sync_time", 0.004)
            .with("replication.writes.dropped", 0);
    if (!hasFaults) {
      return;
    }
    status.with(
        "replication.peers.down",
        IntStream.range(0, size)
            .filter(peer -> peer == 3 || (isSplit && (peer >= LAST_RACK) != (node >= LAST_RACK)))
            .mapToObj(ScriptedRing::id)
            .toList());
    if (isSplit && node >= LAST_RACK) {
      status.with("replication.unavailable.keyspaces", List.of("shop"));
    }
    if (node < 2) {
      status.with("replication.peers.silent", List.of(id(1 - node)));
      peer(second, node, 1 - node, 2)
          .with("replication.peer.timeouts", 40)
          .with("replication.hints.created", 30)
          .with("replication.hints.age", second - 9.0)
          .with("replication.hints.window", 10_800.0);
    }
    if (isLarge && node >= 10 && node < 30) {
      peer(second, node, 2, 0.4);
    }
    if (node < 3 && second % 2 == 0) {
      span(second, node, "table_status")
          .with("replication.table.name", "shop.orders")
          .with("replication.hot.token", "-4069959284402364209")
          .with("replication.hot.rate", 950.0)
          .with("replication.requests.rate", 1400.0);
    }
  }

  private TraceScript.Line peer(int second, int node, int peer, double wait) {
    return span(second, node, "peer_status")
        .with("replication.peer.id", id(peer))
        .with("replication.peer.wait", wait)
        .with("replication.peer.pending", 12);
  }

  private TraceScript.Line span(int second, int node, String name) {
    TraceScript trace =
        new TraceScript(
            "%032x".formatted(0xf00000 + traces.size()),
            startMillis + second * 1_000L + 1 + node * 9L);
    traces.add(trace);
    return trace.span(-1, id(node) + "@main", "replication." + name, "INTERNAL", 0, 0);
  }
}
