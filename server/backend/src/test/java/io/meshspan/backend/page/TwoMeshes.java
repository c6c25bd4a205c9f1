package io.meshspan.backend.page;

import io.meshspan.backend.Backend;
import java.util.List;

/**
 * Twenty writes in each of the meshes eu and us, whose nodes have the same names. In eu node-1
 * leads term 3, in us node-2 leads term 8. The last write of eu also calls us.
 */
public final class TwoMeshes {
  private TwoMeshes() {}

  /** As if it had happened five minutes ago, so that no live diagnosis sees it. */
  public static void sendTo(Backend backend) {
    long start = System.currentTimeMillis() - 330_000;
    try (Mesh mesh = new Mesh(backend)) {
      for (int i = 1; i <= 20; i++) {
        TraceScript eu = write(0xe00 + i, start + 1_000L * i, List.of("node-1@eu", "node-2@eu"), 3);
        if (i == 20) {
          eu.span(0, "node-2@us", "GET /stock", "SERVER", 1_000, 1_000);
        }
        mesh.send(eu);
        mesh.send(write(0xf00 + i, start + 1_000L * i, List.of("node-2@us", "node-1@us"), 8));
      }
      mesh.arrives();
    }
  }

  private static TraceScript write(int id, long at, List<String> leaderFirst, int term) {
    TraceScript write = new TraceScript("%032x".formatted(id), at);
    write.span(-1, leaderFirst.get(0), "PUT /orders", "SERVER", 0, 9_000);
    for (String node : leaderFirst) {
      write
          .span(0, node, "raft.commit", "INTERNAL", 5_000, 1_000)
          .with("raft.role", node.equals(leaderFirst.get(0)) ? "leader" : "follower")
          .with("raft.term", term);
    }
    return write;
  }
}
