package io.meshspan.bench.watch;

import io.meshspan.backend.BackendConfig;
import io.meshspan.bench.faults.ExpectedFinding;
import io.meshspan.bench.faults.InjectedFault;
import io.meshspan.bench.kafkaclients.CaseBench;
import io.meshspan.bench.kafkaclients.CasePlan;
import io.meshspan.bench.kafkaclients.ClientCase;
import io.meshspan.bench.process.Poll;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import io.meshspan.fixture.kafka.client.ConsumerApplication.CommitStyle;
import io.meshspan.fixture.kafka.client.ConsumerApplication.GroupSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench/run watch faults}: faults of groups, a restart and a crash, without agents. */
@Command(name = "faults")
final class WatchFaultBench extends CaseBench {
  private static final List<String> VERSIONS = List.of("2.8.2", "3.9.2", "4.3.1", "4.4.0");
  private static final Duration KILL_DEADLINE = Duration.ofMinutes(1);
  private static final List<CasePlan> PLANS =
      List.of(
          plan(ClientCase.STUCK_PARTITION, "billing", 2, "payments", 4),
          plan(ClientCase.SLOW_GROUP, "analytics", 2, "clicks", 4),
          plan(ClientCase.REBALANCE_STORM, "mailer", 3, "emails", 3),
          plan(ClientCase.EMPTY_GROUP, "warehouse", 2, "shipments", 3),
          plan(ClientCase.RETENTION_LOSS, "archiver", 1, "readings", 3),
          plan(ClientCase.OPEN_TRANSACTION, "ledger", 1, "transfers", 3),
          plan(ClientCase.STEADY_GROUP, "shop", 2, "orders", 3),
          plan(ClientCase.BATCH_CONSUMER, "reports", 1, "events", 3),
          plan(ClientCase.CONSUMER_RESTART, "checkout", 3, "carts", 3));

  @Parameters(paramLabel = "VERSION")
  private String version;

  @Option(names = "--burrow", paramLabel = "EXECUTABLE")
  private Optional<Path> burrowPath;

  private static CasePlan plan(ClientCase type, String group, int members, String topic, int size) {
    var partitions = IntStream.range(0, size).mapToObj(i -> new TopicPartition(topic, i)).toList();
    int rate = type == ClientCase.SLOW_GROUP ? 20 : 12;
    var clients =
        new GroupSpec(group, partitions, rate, members, GroupProtocol.CLASSIC, CommitStyle.AUTO);
    return new CasePlan(type, clients, WARM_UP);
  }

  @Override
  public Integer call() throws Exception {
    require(VERSIONS.contains(version), "VERSION: must be one of " + VERSIONS + ", not " + version);
    burrowPath.ifPresent(path -> require(Files.isExecutable(path), path + " is not executable"));
    prepare(PLANS.stream().map(plan -> plan.type().toString()).toList());
    return run(BackendConfig.onFreePorts().withData(directory.resolve("backend")));
  }

  private boolean hasZooKeeper() {
    return version.startsWith("2.");
  }

  @Override
  protected KafkaCluster createCluster() {
    var layout = new Cluster.Layout(directory, Ports.free(), false);
    return new KafkaCluster(
        fetch(KafkaCluster.jarsOf(version)), layout, hasZooKeeper() ? List.of() : NODES, NODES);
  }

  @Override
  protected void injectFaults() throws Exception {
    if (hasZooKeeper()) {
      WatchBench.startNodes(cluster, List.of(KafkaCluster.ZOOKEEPER));
    }
    cluster.addSetting("log.retention.check.interval.ms", "5000");
    WatchBench.startNodes(cluster, NODES);
    WatchBench.watch(cluster, WatchBench.endpointOption(backend), directory);
    Poll.until("the watcher reports; see watcher.log", backend::hasSpans);
    List<CasePlan> plans = PLANS.stream().filter(plan -> isSelected(plan.type())).toList();
    try (Burrow burrow = new Burrow(cluster.port("burrow", 1), this::printWithSeconds)) {
      if (burrowPath.isPresent()) {
        burrow.start(burrowPath.get(), directory, cluster, plans);
      }
      runCases(plans, new Timing(1_000, 10));
    } finally {
      backend.export(directory.resolve("spans.jsonl"));
    }
  }

  private void printWithSeconds(String event) {
    long seconds = Duration.between(clientsStart.plus(WARM_UP), Instant.now()).toSeconds();
    spec.commandLine().getOut().println(event + " at " + seconds + " s");
  }

  /** Kafka 2.8 does not tell who holds a transaction, so its topic counts. */
  @Override
  protected ExpectedFinding expected(CasePlan plan) {
    String kind = plan.type().kind;
    String name = plan.type() == ClientCase.OPEN_TRANSACTION ? plan.topic() : plan.group().name();
    return ExpectedFinding.cause(
        kind + " " + name, each -> each.kind().equals(kind) && each.text().contains(name));
  }

  @Override
  protected void afterCases() throws Exception {
    for (InjectedFault fault : injected) { // before the brokers' faults change the sentences
      log(fault.rows().get(0) + ": " + fault.firstFindings(findings()));
    }
    List<Integer> order = shuffled(NODES, new Random(seed));
    log("orderly stop of " + cluster.nameOf(order.get(0)));
    cluster.stop(order.get(0));
    TimeUnit.SECONDS.sleep(REST.toSeconds());
    WatchBench.startNodes(cluster, order.subList(0, 1));
    log("it serves again");
    TimeUnit.SECONDS.sleep(REST.toSeconds());
    if (healthyTime.isEmpty()) {
      String name = cluster.nameOf(order.get(1));
      log("kill of " + name);
      Instant now = Instant.now();
      ExpectedFinding missing = ExpectedFinding.cause("fenced-broker", name);
      injected.add(new InjectedFault("kill", missing, now, now.plus(KILL_DEADLINE)));
      cluster.kill(order.get(1));
      TimeUnit.SECONDS.sleep(KILL_DEADLINE.toSeconds() + 5);
    }
  }
}
