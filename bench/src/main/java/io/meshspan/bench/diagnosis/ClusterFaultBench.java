package io.meshspan.bench.diagnosis;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.bench.cassandra.CassandraFaultBench;
import io.meshspan.bench.kafkaclients.ClientFaultBench;
import io.meshspan.bench.process.FaultRuns;
import io.meshspan.bench.store.LocalShards;
import io.meshspan.cli.common.BundledJar;
import io.meshspan.cli.common.DurationConverter;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.FixtureException;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import io.meshspan.fixture.kafka.client.SteadyProducer;
import io.meshspan.fixture.kafka.client.TopicAdmin;
import io.meshspan.fixture.zookeeper.ZnodeWriter;
import io.meshspan.fixture.zookeeper.ZooKeeperCluster;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Injects faults into three nodes of Kafka or ZooKeeper with the agent, and scores the findings.
 */
@Command(
    name = "faults",
    subcommands = {CassandraFaultBench.class, ClientFaultBench.class})
public final class ClusterFaultBench implements Callable<Integer> {
  private static final List<Integer> NODES = FaultRuns.NODES;
  private static final int PARTITIONS = 6;
  private static final int WRITES_PER_SECOND = 10;

  private enum Target {
    KAFKA,
    ZOOKEEPER
  }

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "kafka|zookeeper", arity = "0..1")
  private Target target;

  @Option(names = "--rounds", defaultValue = "3")
  private int rounds;

  @Option(names = "--seed", defaultValue = "1")
  private long seed;

  @Option(names = "--only", split = ",", paramLabel = "FAULT")
  private List<ClusterFault> faults = ClusterFault.STANDARD;

  @Option(names = "--healthy", paramLabel = "TIME", converter = DurationConverter.class)
  private Optional<Duration> healthyTime;

  @Option(names = "--clickhouse")
  private boolean usesClickHouse;

  @Option(names = "--repository")
  private Optional<String> repository;

  private final List<InjectedFault> injected = new ArrayList<>();
  private PrintWriter out;

  ClusterFaultBench() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (target == null) {
      throw new ParameterException(
          spec.commandLine(), "specify cassandra, kafka, kafka-clients or zookeeper");
    }
    if (rounds < 1) {
      throw new ParameterException(
          spec.commandLine(), "--rounds: must be 1 or more, not " + rounds);
    }
    if (healthyTime.isPresent()
        && Stream.of("--only", "--rounds")
            .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption)) {
      throw new ParameterException(
          spec.commandLine(), "specify either --healthy or --only and --rounds");
    }
    out = spec.commandLine().getOut();
    Path directory = FaultRuns.createDirectory();
    BackendConfig config = BackendConfig.onFreePorts();
    if (usesClickHouse) {
      try (LocalShards shards = LocalShards.start(directory)) {
        score(config.withClickHouse(ClickHouseOptions.of(shards.urls())), directory);
      }
    } else {
      score(config, directory);
    }
    return 0;
  }

  private void score(BackendConfig config, Path directory)
      throws IOException, InterruptedException {
    Path agent = BundledJar.AGENT.find();
    try (Backend backend = Backend.start(config);
        Cluster cluster = create(new Cluster.Layout(directory, Ports.free(), true))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close)); // also ends a paused node
      out.printf("Logs: %s%nPage: http://%s:%d%n", directory, Ports.HOST, backend.queryPort());
      Instant start = Instant.now();
      run(cluster, Cluster.agentOption(agent, backend.otlpHttpPort()));

      Score score = new Score();
      score.add(
          directory.getFileName().toString(),
          injected,
          FaultRuns.saveFindings(backend, directory),
          NODES.size(),
          Duration.between(start, Instant.now()));
      out.println(score.table());
    }
  }

  private Cluster create(Cluster.Layout layout) {
    return switch (target) {
      case KAFKA ->
          new KafkaCluster(
              KafkaCluster.jarsOf(KafkaCluster.VERSION).fetch(repository, out),
              layout,
              NODES,
              NODES);
      case ZOOKEEPER ->
          new ZooKeeperCluster(
              ZooKeeperCluster.jarsOf(ZooKeeperCluster.VERSION).fetch(repository, out),
              layout,
              NODES);
    };
  }

  private void run(Cluster cluster, String agent) throws IOException, InterruptedException {
    List<ClusterFault> timetable =
        healthyTime.isPresent()
            ? List.of()
            : ClusterFault.timetable(supportedFaults(cluster), rounds, seed);
    List<String> options = FaultRuns.startNodes(cluster, agent);
    Runnable stopLoad = startLoad(cluster);
    try {
      ClusterFaultInjector injector = new ClusterFaultInjector(cluster, options);
      TimeUnit.SECONDS.sleep(FaultRuns.WARM_UP.toSeconds());
      for (int i = 0; i < timetable.size(); i++) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        out.printf("%s fault %d of %d: %s%n", now, i + 1, timetable.size(), timetable.get(i));
        injected.addAll(injector.inject(timetable.get(i)));
        TimeUnit.SECONDS.sleep(FaultRuns.REST.toSeconds());
      }
      if (healthyTime.isPresent()) {
        restartInTurn(cluster, options);
        TimeUnit.SECONDS.sleep(healthyTime.get().toSeconds());
      }
    } finally {
      stopLoad.run();
    }
  }

  private void restartInTurn(Cluster cluster, List<String> options)
      throws IOException, InterruptedException {
    for (int id : NODES) {
      out.println("restarting " + cluster.nameOf(id));
      cluster.stop(id);
      FaultRuns.start(cluster, List.of(id), options);
      TimeUnit.SECONDS.sleep(FaultRuns.REST.toSeconds());
    }
  }

  private List<ClusterFault> supportedFaults(Cluster cluster) {
    try {
      if (faults.stream().anyMatch(ClusterFault::needsHostFaults)) {
        cluster.enableHostFaults();
      }
      return faults;
    } catch (FixtureException e) {
      out.println("Skipping faults of disks: " + e.getMessage());
      return faults.stream().filter(fault -> !fault.needsHostFaults()).toList();
    }
  }

  /** Returns the action that stops the load. */
  private static Runnable startLoad(Cluster cluster) throws InterruptedException {
    if (cluster instanceof KafkaCluster kafka) {
      try (TopicAdmin topics = TopicAdmin.connect(kafka.bootstrapServers())) {
        return SteadyProducer.start(
                kafka.bootstrapServers(),
                topics.growTo(TopicAdmin.ORDERS, PARTITIONS),
                WRITES_PER_SECOND)
            ::close;
      }
    }
    List<String> servers = NODES.stream().map(((ZooKeeperCluster) cluster)::clientAddress).toList();
    return ZnodeWriter.start(servers, WRITES_PER_SECOND)::close;
  }
}
