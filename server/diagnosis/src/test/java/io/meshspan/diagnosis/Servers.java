package io.meshspan.diagnosis;

import io.meshspan.diagnosis.finding.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Simulated servers that report their state once a second, as they do with the agent. */
final class Servers {
  static final List<String> ALL = List.of("k1", "k2", "k3", "k4", "k5");

  final Scene scene = new Scene();
  private final String protocol;
  private final List<Period> periods = new ArrayList<>();

  private record Period(
      String node,
      String span,
      int from,
      int to,
      BiFunction<Scene.Draft, Integer, Scene.Draft> change) {}

  Servers(String protocol) {
    this.protocol = protocol;
    ALL.forEach(node -> scene.describe(node, "service.name", "server", "mesh.node.id", node));
  }

  /**
   * Changes a node's periodic spans of one name, given the seconds since the change began. Null
   * drops a span.
   */
  void during(
      int from,
      int to,
      String node,
      String span,
      BiFunction<Scene.Draft, Integer, Scene.Draft> change) {
    periods.add(new Period(node, span, from, to, change));
  }

  void silent(int from, int to, String node) {
    during(from, to, node, "", (span, second) -> null);
  }

  void leaderless(int from, int to, String node) {
    during(from, to, node, "raft.status", (span, second) -> span.with("raft.leader.id", ""));
  }

  void stopped(int from, int to, String node) {
    scene.span(node, "mesh.node_stop", from).add();
    silent(from, to, node);
    scene.span(node, "mesh.node_start", to).add();
  }

  /** A leader drops followers from the in-sync sets of ten partitions, and takes them back. */
  void outOfSync(int from, int to, String leader, String state, String... followers) {
    for (String follower : followers) {
      inSyncChange(leader, from, follower, "removed").with("replication.broker.state", state).add();
      inSyncChange(leader, to, follower, "added").add();
    }
    during(
        from,
        to,
        leader,
        "replication.status",
        (span, second) ->
            span.with("replication.partitions.under_replicated", 10)
                .with(
                    "replication.under_replicated.names", List.of("orders-" + leader.substring(1)))
                .with("replication.out_of_sync.brokers", List.of(followers)));
  }

  private Scene.Draft inSyncChange(String leader, int at, String follower, String change) {
    return scene
        .span(leader, "replication.in_sync_change", at)
        .with("replication.follower.id", follower)
        .with("replication.in_sync.change", change);
  }

  /** Adds the periodic spans of some seconds. The first server leads. */
  Scene run(int seconds) {
    for (int second = 0; second < seconds; second++) {
      for (String node : ALL) {
        add(node, "raft.log_flush", second, span -> span);
        add(
            node,
            "raft.status",
            second,
            span ->
                span.with("raft.leader.id", "k1")
                    .with("raft.voters", ALL)
                    .with("raft.protocol", protocol));
        if (protocol.equals("kraft")) {
          add(node, "replication.status", second, span -> span);
        }
      }
    }
    return scene;
  }

  /** Of two values of an attribute the first counts, so the usual ones come last. */
  private void add(String node, String name, int second, UnaryOperator<Scene.Draft> usual) {
    Scene.Draft span = scene.span(node, name, second + 0.3 + 0.2 * scene.random.nextDouble());
    for (Period each : periods) {
      if (span != null
          && each.node.equals(node)
          && name.startsWith(each.span)
          && second >= each.from
          && second < each.to) {
        span = each.change.apply(span, second - each.from);
      }
    }
    if (span != null) {
      usual.apply(span).add();
    }
  }

  static List<String> sentences(List<Finding> findings) {
    return findings.stream().map(each -> each.report().sentence()).toList();
  }
}
