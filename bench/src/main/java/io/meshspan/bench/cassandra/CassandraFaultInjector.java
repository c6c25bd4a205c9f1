package io.meshspan.bench.cassandra;

import static io.meshspan.bench.faults.ExpectedFinding.cause;
import static io.meshspan.bench.faults.ExpectedFinding.causeOrConsequence;

import io.meshspan.bench.faults.ExpectedFinding;
import io.meshspan.bench.faults.FaultBench;
import io.meshspan.bench.process.Poll;
import io.meshspan.fixture.HostFaults;
import io.meshspan.fixture.cassandra.CassandraCluster;
import io.meshspan.fixture.cassandra.NodeAdmin;
import io.meshspan.fixture.cassandra.ShopClient;
import io.meshspan.fixture.cassandra.ShopLoad;
import io.meshspan.fixture.cassandra.ShopLoad.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The faults of Cassandra. Each hits the node {@code id}, some also {@code second}, and none {@code
 * third}.
 */
record CassandraFaultInjector(
    FaultBench<?> bench,
    CassandraCluster cluster,
    ShopClient client,
    ShopLoad load,
    int id,
    int second,
    int third) {
  private static final String EVENTS = "audit_events";
  private static final String IMAGES = "product_images";
  private static final Duration SYNC_DELAY = Duration.ofSeconds(9);
  private static final Duration SEND_DELAY = Duration.ofMillis(300);
  private static final Duration CLOCK_OFFSET = Duration.ofSeconds(10);
  private static final Duration HINT_WINDOW = Duration.ofSeconds(45);

  static final List<Fault> FAULTS =
      List.of(
          ofNode("kill", "kill", on -> on.kill(List.of(on.id), on.witness()::hints)),
          ofNode("pause", "pause", on -> on.pause()),
          new Fault(
              "cut",
              on -> List.of(cause("cut", on.cluster.nameOfLink(on.id, on.second))),
              on -> on.cut()),
          ofNode("slow-disk", "slow-disk", on -> on.slowDisk()),
          ofTable("tombstones", "tombstone-reads", ShopLoad.JOBS, on -> on.readTombstones()),
          ofTable("hot-partition", "hot-partition", ShopLoad.CARTS, on -> on.hotPartition()),
          new Fault(
              "two-down",
              on ->
                  List.of(
                      cause("kill", on.name()),
                      cause("kill", on.cluster.nameOf(on.second)),
                      causeOrConsequence("lost-quorum", CassandraCluster.DATA_CENTER)),
              on -> on.kill(List.of(on.id, on.second), on.load::failed)),
          ofNode("slow-replica", "slow-replica", on -> on.slowReplica()),
          ofAbsence("flapping-node", on -> on.flap()),
          ofAbsence("expiring-hints", on -> on.stayDown()),
          ofTable("large-partition", "large-partition", EVENTS, on -> on.largePartition()),
          ofTable("compaction-backlog", "compaction-backlog", IMAGES, on -> on.backlog()),
          ofNode("schema-disagreement", "schema-disagreement", on -> on.missSchemaChange()),
          ofNode("full-disk", "failed-disk", on -> on.fullDisk()),
          ofNode("clock-skew", "clock-skew", on -> on.skewClock()));

  record Fault(
      String name,
      Function<CassandraFaultInjector, List<ExpectedFinding>> expected,
      Injection injection) {}

  /** Returns as soon as the fault exists. */
  interface Injection {
    ActiveFault run(CassandraFaultInjector on) throws Exception;
  }

  /**
   * A fault that exists.
   *
   * @param symptom whether Cassandra itself shows the fault now; a counter shows it by growing
   * @param undo removes the fault
   */
  record ActiveFault(Poll.Condition symptom, AutoCloseable undo) {}

  private interface Counter {
    long read() throws IOException;
  }

  private static Fault ofNode(String name, String kind, Injection injection) {
    return new Fault(name, on -> List.of(cause(kind, on.name())), injection);
  }

  private static Fault ofTable(String name, String kind, String table, Injection injection) {
    return new Fault(name, on -> List.of(cause(kind, qualified(table))), injection);
  }

  /** What follows from a node's absence also counts as a consequence. */
  private static Fault ofAbsence(String kind, Injection injection) {
    return new Fault(kind, on -> List.of(causeOrConsequence(kind, on.name())), injection);
  }

  /** Creates the tables that only faults use. */
  static void createTables(ShopClient client) {
    client.createTable(EVENTS);
    client.createTable(IMAGES);
    String leveled = "{'class': 'LeveledCompactionStrategy', 'sstable_size_in_mb': 1}";
    client.execute("ALTER TABLE " + qualified(IMAGES) + " WITH compaction = " + leveled);
  }

  private String name() {
    return cluster.nameOf(id);
  }

  private NodeAdmin witness() {
    return cluster.admin(third);
  }

  private ActiveFault kill(List<Integer> ids, Counter counter) {
    ids.forEach(each -> cluster.process(each).destroyForcibly()); // time counts from the signal
    return new ActiveFault(grows(counter, 1), () -> bench.start(ids));
  }

  private ActiveFault pause() throws IOException {
    cluster.pause(id);
    return new ActiveFault(grows(witness()::hints, 1), () -> cluster.resume(id));
  }

  private ActiveFault cut() throws IOException {
    cluster.setCut(id, second, true);
    return new ActiveFault(
        grows(cluster.admin(id)::hints, 1), () -> cluster.setCut(id, second, false));
  }

  private ActiveFault slowDisk() throws IOException {
    HostFaults host = cluster.hostOf(id);
    host.setDiskDelays(SYNC_DELAY, Duration.ZERO);
    return new ActiveFault(
        grows(cluster.admin(id)::commitLogWaits, 1),
        () -> {
          host.setDiskDelays(Duration.ZERO, Duration.ZERO);
          TimeUnit.SECONDS.sleep(SYNC_DELAY.toSeconds()); // a sync may have just begun
        });
  }

  private ActiveFault readTombstones() {
    load.setRate(Traffic.TOMBSTONE_READS, 4);
    return new ActiveFault(
        grows(() -> witness().tableMetric(ShopLoad.JOBS, "TombstoneWarnings", "Count"), 1),
        () -> load.setRate(Traffic.TOMBSTONE_READS, 0));
  }

  private ActiveFault hotPartition() {
    load.setRate(Traffic.HOT_PARTITION, 120);
    return new ActiveFault(
        grows(() -> witness().tableMetric(ShopLoad.CARTS, "WriteLatency", "Count"), 100),
        () -> load.setRate(Traffic.HOT_PARTITION, 0));
  }

  private ActiveFault slowReplica() throws IOException {
    cluster.hostOf(id).setSendDelay(SEND_DELAY);
    Poll.Condition answersLate =
        () -> {
          long start = System.nanoTime();
          return witness().schemaGroupSizes().equals(List.of(3))
              && System.nanoTime() - start > SEND_DELAY.toNanos();
        };
    return new ActiveFault(answersLate, () -> cluster.hostOf(id).setSendDelay(Duration.ZERO));
  }

  /** The peers confirm each step, and the fault leaves nothing to remove. */
  private ActiveFault flap() throws Exception {
    for (int i = 0; i < 3; i++) {
      TimeUnit.SECONDS.sleep(i == 0 ? 0 : 5);
      cluster.pause(id);
      awaitDownNodes(1);
      cluster.resume(id);
      awaitDownNodes(0);
    }
    AtomicBoolean isActive = new AtomicBoolean(true);
    return new ActiveFault(isActive::get, () -> isActive.set(false));
  }

  private ActiveFault stayDown() throws Exception {
    Duration usual = cluster.admin(second).setHintWindow(HINT_WINDOW);
    witness().setHintWindow(HINT_WINDOW);
    cluster.process(id).destroy();
    awaitDownNodes(1);
    TimeUnit.SECONDS.sleep(HINT_WINDOW.toSeconds() * 2 / 3);
    return new ActiveFault(
        grows(cluster.admin(second)::hints, 1),
        () -> {
          cluster.admin(second).setHintWindow(usual);
          witness().setHintWindow(usual);
          bench.restart(id);
        });
  }

  private ActiveFault largePartition() throws Exception {
    NodeAdmin node = cluster.admin(id);
    client.fill(EVENTS, 1, 110);
    node.flush(EVENTS);
    node.compact(EVENTS);
    return new ActiveFault(
        () -> node.tableMetric(EVENTS, "MaxPartitionSize", "Value") > (100 << 20),
        () -> client.execute("TRUNCATE " + qualified(EVENTS)));
  }

  /** In this table, each mebibyte in level 0 after the fourth is a pending compaction. */
  private ActiveFault backlog() throws Exception {
    NodeAdmin node = cluster.admin(id);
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
  private ActiveFault missSchemaChange() throws Exception {
    cluster.stop(id);
    client.execute("ALTER TABLE " + qualified(EVENTS) + " WITH comment = '" + Instant.now() + "'");
    bench.start(
        List.of(id), "-Dcassandra.skip_schema_check_for_versions=" + witness().schemaVersion());
    return new ActiveFault(() -> witness().schemaGroupSizes().size() > 1, () -> bench.restart(id));
  }

  /** The load is too light to fill a memtable, so a flush makes the node write. */
  private ActiveFault fullDisk() throws IOException {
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
          bench.restart(id);
        });
  }

  private ActiveFault skewClock() throws IOException {
    cluster.hostOf(id).setClockOffset(CLOCK_OFFSET);
    return new ActiveFault(
        () -> client.clockOf(id).isAfter(Instant.now().plus(CLOCK_OFFSET.dividedBy(2))),
        () -> cluster.hostOf(id).setClockOffset(Duration.ZERO));
  }

  private void awaitDownNodes(int count) throws Exception {
    for (NodeAdmin peer : List.of(cluster.admin(second), witness())) {
      Poll.until("the number of down nodes is " + count, () -> peer.downNodes() == count);
    }
  }

  /** Whether a counter grows by at least an amount in two seconds. */
  private static Poll.Condition grows(Counter counter, int amount) {
    return () -> {
      long before = counter.read();
      TimeUnit.SECONDS.sleep(2);
      return counter.read() - before >= amount;
    };
  }

  private static String qualified(String table) {
    return ShopClient.KEYSPACE + "." + table;
  }
}
