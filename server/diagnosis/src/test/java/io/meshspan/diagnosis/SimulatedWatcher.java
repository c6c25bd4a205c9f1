package io.meshspan.diagnosis;

import java.util.List;
import java.util.function.BiConsumer;

/** A watcher of the brokers k1, k2 and k6. Of these, {@link Servers} has agents on k1 and k2. */
record SimulatedWatcher(Scene scene, String id, int period) {
  static final List<String> BROKERS = List.of("k1", "k2", "k6");

  SimulatedWatcher {
    scene.describe(id, "service.name", "server", "mesh.watcher.id", id);
  }

  Scene.Draft about(String broker, String span, int at) {
    return scene.span(id, span, at).with("mesh.node.id", broker);
  }

  Scene.Draft status(String state, int at) {
    return scene
        .span(id, "mesh.watcher_status", at + 0.1)
        .with("mesh.watcher.state", state)
        .with("mesh.watcher.period", period);
  }

  void healthy(int from, int to) {
    reads(from, to, BROKERS, (broker, status) -> {});
  }

  void reads(int from, int to, List<String> listed, BiConsumer<String, Scene.Draft> change) {
    for (int at = from; at < to; at += period) {
      for (String broker : listed) {
        Scene.Draft span =
            about(broker, "replication.status", at).with("replication.broker.state", "active");
        change.accept(broker, span);
        span.add();
      }
      status("connected", at).add();
    }
  }

  /** Reads a cluster that does not list one broker, and whose leaders lack it. */
  void misses(int from, int to, String broker, String state, String... faults) {
    List<String> listed = BROKERS.stream().filter(each -> !each.equals(broker)).toList();
    reads(from, to, listed, (leader, status) -> lacking(status, broker, faults));
    listed.forEach(leader -> inSyncChange(leader, broker, "removed", state, from));
    for (int at = from; at < (state.equals("missing") ? to : from + 1); at += period) {
      brokerChange(broker, state, at);
    }
  }

  static void lacking(Scene.Draft status, String follower, String... faults) {
    status
        .with("replication.partitions.under_replicated", 10)
        .with("replication.out_of_sync.brokers", List.of(follower));
    List.of(faults).forEach(fault -> status.with("replication.partitions." + fault, 2));
  }

  void inSyncChange(String leader, String follower, String change, String state, int at) {
    about(leader, "replication.in_sync_change", at)
        .with("replication.follower.id", follower)
        .with("replication.in_sync.change", change)
        .with("replication.broker.state", state)
        .add();
  }

  void brokerChange(String broker, String state, int at) {
    about(broker, "replication.broker_change", at)
        .with("replication.broker.id", broker)
        .with("replication.broker.state", state)
        .add();
  }

  void disconnected(int from, int to) {
    for (int at = from; at < to; at += period) {
      status("disconnected", at).with("mesh.watcher.error", "no broker answers").add();
    }
  }

  Scene.Draft threads(String broker, int count, int at) {
    return about(broker, "runtime.settings", at)
        .with("runtime.settings.scope", "server")
        .with("runtime.settings.names", List.of("num.io.threads"))
        .with("runtime.settings.values", List.of(count))
        .with("runtime.settings.total", 1);
  }

  Scene.Draft disk(String broker, int at) {
    return about(broker, "mesh.disk_status", at).with("mesh.disk.directory", "/data");
  }
}
