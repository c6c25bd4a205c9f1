package io.meshspan.bench.cassandra;

import io.meshspan.bench.process.FaultRuns;
import io.meshspan.fixture.HostFaults;
import io.meshspan.fixture.cassandra.CassandraCluster;
import io.meshspan.fixture.cassandra.NodeAdmin;
import io.meshspan.fixture.cassandra.ShopClient;
import io.meshspan.fixture.cassandra.ShopLoad;
import io.meshspan.fixture.cassandra.ShopLoad.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Injects faults into a cluster of three under load. */
final class CassandraFaultInjector {
  private static final String EVENTS = "audit_events";
  private static final String IMAGES = "product_images";
  private static final Duration SYNC_DELAY = Duration.ofSeconds(9);
  private static final Duration SEND_DELAY = Duration.ofMillis(300);
  private static final Duration CLOCK_OFFSET = Duration.ofSeconds(10);
  private static final Duration HINT_WINDOW = Duration.ofSeconds(45);

  /**
   * A fault that exists.
   *
   * @param symptom whether Cassandra itself shows the fault now; a counter shows it by growing
   * @param undo removes the fault
   */
  record ActiveFault(Callable<Boolean> symptom, AutoCloseable undo) {}

  /** A fault on chosen nodes. The injection returns as soon as the fault exists. */
  record Plan(List<ExpectedFinding> expected, Callable<ActiveFault> injection) {
    Plan(String kind, String subject, Callable<ActiveFault> injection) {
      this(List.of(new ExpectedFinding(kind, subject)), injection);
    }
  }

  private final CassandraCluster cluster;
  private final List<String> jvmOptions;
  private final ShopClient client;
  private final ShopLoad load;

  /** Creates the tables that only faults use. */
  CassandraFaultInjector(
      CassandraCluster cluster, List<String> jvmOptions, ShopClient client, ShopLoad load) {
    this.cluster = cluster;
    this.jvmOptions = jvmOptions;
    this.client = client;
    this.load = load;
    client.createTable(EVENTS);
    client.createTable(IMAGES);
    alter(IMAGES, "compaction = {'class': 'LeveledCompactionStrategy', 'sstable_size_in_mb': 1}");
  }

  /** Plans a fault of the first of three nodes, or of the first two. */
  Plan plan(CassandraFault fault, List<Integer> nodes) {
    int id = nodes.get(0);
    int second = nodes.get(1);
    String name = cluster.nameOf(id);
    NodeAdmin witness = cluster.admin(nodes.get(2));
    List<NodeAdmin> peers = List.of(cluster.admin(second), witness);
    return switch (fault) {
      case KILL -> new Plan("kill", name, () -> kill(List.of(id), witness::hints));
      case PAUSE -> new Plan("pause", name, () -> pause(id, witness));
      case CUT -> new Plan("cut", cluster.nameOfLink(id, second), () -> cut(id, second));
      case SLOW_DISK -> new Plan("slow-disk", name, () -> slowDisk(id));
      case TOMBSTONES ->
          new Plan("tombstone-reads", qualified(ShopLoad.JOBS), () -> readTombstones(witness));
      case HOT_PARTITION ->
          new Plan("hot-partition", qualified(ShopLoad.CARTS), () -> hotPartition(witness));
      case TWO_DOWN ->
          new Plan(
              List.of(
                  new ExpectedFinding("kill", name),
                  new ExpectedFinding("kill", cluster.nameOf(second)),
                  new ExpectedFinding("lost-quorum", CassandraCluster.DATA_CENTER)),
              () -> kill(List.of(id, second), load::failed));
      case SLOW_REPLICA -> new Plan("slow-replica", name, () -> slowReplica(id, witness));
      case FLAPPING_NODE -> new Plan("flapping-node", name, () -> flap(id, peers));
      case EXPIRING_HINTS -> new Plan("expiring-hints", name, () -> stayDown(id, peers));
      case LARGE_PARTITION ->
          new Plan("large-partition", qualified(EVENTS), () -> largePartition(cluster.admin(id)));
      case COMPACTION_BACKLOG ->
          new Plan("compaction-backlog", qualified(IMAGES), () -> backlog(cluster.admin(id)));
      case SCHEMA_DISAGREEMENT ->
          new Plan("schema-disagreement", name, () -> missSchemaChange(id, witness));
      case FULL_DISK -> new Plan("failed-disk", name, () -> fullDisk(id));
      case CLOCK_SKEW -> new Plan("clock-skew", name, () -> skewClock(id));
    };
  }

  private ActiveFault kill(List<Integer> ids, Callable<Long> counter) {
    ids.forEach(id -> cluster.process(id).destroyForcibly()); // time counts from the signal
    return new ActiveFault(grows(counter, 1), () -> FaultRuns.start(cluster, ids, jvmOptions));
  }

  private ActiveFault pause(int id, NodeAdmin witness) throws IOException {
    cluster.pause(id);
    return new ActiveFault(grows(witness::hints, 1), () -> cluster.resume(id));
  }

  private ActiveFault cut(int one, int other) throws IOException {
    cluster.setCut(one, other, true);
    return new ActiveFault(
        grows(cluster.admin(one)::hints, 1), () -> cluster.setCut(one, other, false));
  }

  private ActiveFault slowDisk(int id) throws IOException {
    HostFaults host = cluster.hostOf(id);
    host.setDiskDelays(SYNC_DELAY, Duration.ZERO);
    return new ActiveFault(
        grows(cluster.admin(id)::commitLogWaits, 1),
        () -> {
          host.setDiskDelays(Duration.ZERO, Duration.ZERO);
          TimeUnit.SECONDS.sleep(SYNC_DELAY.toSeconds()); // a sync may have just begun
        });
  }

  private ActiveFault readTombstones(NodeAdmin replica) {
    load.setRate(Traffic.TOMBSTONE_READS, 4);
    return new ActiveFault(
        grows(() -> replica.tableMetric(ShopLoad.JOBS, "TombstoneWarnings", "Count"), 1),
        () -> load.setRate(Traffic.TOMBSTONE_READS, 0));
  }

  private ActiveFault hotPartition(NodeAdmin replica) {
    load.setRate(Traffic.HOT_PARTITION, 120);
    return new ActiveFault(
        grows(() -> replica.tableMetric(ShopLoad.CARTS, "WriteLatency", "Count"), 100),
        () -> load.setRate(Traffic.HOT_PARTITION, 0));
  }

  private ActiveFault slowReplica(int id, NodeAdmin witness) throws IOException {
    cluster.hostOf(id).setSendDelay(SEND_DELAY);
    Callable<Boolean> answersLate =
        () -> {
          long start = System.nanoTime();
          return witness.schemaGroupSizes().equals(List.of(3))
              && System.nanoTime() - start > SEND_DELAY.toNanos();
        };
    return new ActiveFault(answersLate, () -> cluster.hostOf(id).setSendDelay(Duration.ZERO));
  }

  /** The peers confirm each step, and the fault leaves nothing to remove. */
  private ActiveFault flap(int id, List<NodeAdmin> peers) throws Exception {
    for (int i = 0; i < 3; i++) {
      TimeUnit.SECONDS.sleep(i == 0 ? 0 : 5);
      cluster.pause(id);
      awaitDownNodes(peers, 1);
      cluster.resume(id);
      awaitDownNodes(peers, 0);
    }
    AtomicBoolean isActive = new AtomicBoolean(true);
    return new ActiveFault(isActive::get, () -> isActive.set(false));
  }

  private ActiveFault stayDown(int id, List<NodeAdmin> peers) throws Exception {
    Duration usual = peers.get(0).setHintWindow(HINT_WINDOW);
    peers.get(1).setHintWindow(HINT_WINDOW);
    cluster.process(id).destroy();
    awaitDownNodes(peers, 1);
    TimeUnit.SECONDS.sleep(HINT_WINDOW.toSeconds() * 2 / 3);
    return new ActiveFault(
        grows(peers.get(0)::hints, 1),
        () -> {
          for (NodeAdmin peer : peers) {
            peer.setHintWindow(usual);
          }
          restart(id);
        });
  }

  private ActiveFault largePartition(NodeAdmin node) throws Exception {
    client.fill(EVENTS, 1, 110);
    node.flush(EVENTS);
    node.compact(EVENTS);
    return new ActiveFault(
        () -> node.tableMetric(EVENTS, "MaxPartitionSize", "Value") > (100 << 20),
        () -> client.execute("TRUNCATE " + qualified(EVENTS)));
  }

  /** In this table, each mebibyte in level 0 after the fourth is a pending compaction. */
  private ActiveFault backlog(NodeAdmin node) throws Exception {
    node.setAutoCompaction(IMAGES, false);
    for (int partition = 0; partition < 30; partition++) {
      client.fill(IMAGES, partition, 1);
    }
    node.flush(IMAGES);
    return new ActiveFault(
        () -> node.tableMetric(IMAGES, "PendingCompactions", "Value") >= 20,
        () -> {
          client.execute("TRUNCATE " + qualified(IMAGES));
          node.setAutoCompaction(IMAGES, true);
        });
  }

  /** A node pulls a change that it missed, unless a flag tells it to ignore that version. */
  private ActiveFault missSchemaChange(int id, NodeAdmin witness) throws Exception {
    cluster.stop(id);
    alter(EVENTS, "comment = 'missed by one node at " + Instant.now() + "'");
    List<String> options = new ArrayList<>(jvmOptions);
    options.add("-Dcassandra.skip_schema_check_for_versions=" + witness.schemaVersion());
    FaultRuns.start(cluster, List.of(id), options);
    return new ActiveFault(() -> witness.schemaGroupSizes().size() > 1, () -> restart(id));
  }

  /** The load is too light to fill a memtable, so a flush makes the node write. */
  private ActiveFault fullDisk(int id) throws IOException {
    cluster.hostOf(id).setDiskFull(true);
    // The flush fails, but only after the node has stopped serving.
    var unused =
        ForkJoinPool.commonPool()
            .submit(
                () -> {
                  cluster.admin(id).flush(ShopLoad.CARTS);
                  return null;
                });
    return new ActiveFault(
        () -> cluster.logOf(id).contains("Stopping transports as disk_failure_policy"),
        () -> {
          cluster.hostOf(id).setDiskFull(false);
          restart(id);
        });
  }

  private ActiveFault skewClock(int id) throws IOException {
    cluster.hostOf(id).setClockOffset(CLOCK_OFFSET);
    return new ActiveFault(
        () -> client.clockOf(id).isAfter(Instant.now().plus(CLOCK_OFFSET.dividedBy(2))),
        () -> cluster.hostOf(id).setClockOffset(Duration.ZERO));
  }

  private void restart(int id) throws IOException, InterruptedException {
    cluster.stop(id);
    FaultRuns.start(cluster, List.of(id), jvmOptions);
  }

  private void alter(String table, String option) {
    client.execute("ALTER TABLE " + qualified(table) + " WITH " + option);
  }

  private static void awaitDownNodes(List<NodeAdmin> peers, int count) throws Exception {
    for (NodeAdmin peer : peers) {
      Poll.until("the number of down nodes is " + count, () -> peer.downNodes() == count);
    }
  }

  /** Whether a counter grows by at least an amount in two seconds. */
  private static Callable<Boolean> grows(Callable<Long> counter, int amount) {
    return () -> {
      long before = counter.call();
      TimeUnit.SECONDS.sleep(2);
      return counter.call() - before >= amount;
    };
  }

  private static String qualified(String table) {
    return ShopClient.KEYSPACE + "." + table;
  }
}
