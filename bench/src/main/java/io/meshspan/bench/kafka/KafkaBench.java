package io.meshspan.bench.kafka;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.bench.cost.Flow;
import io.meshspan.bench.cost.MeasuredCluster;
import io.meshspan.bench.cost.RoundOptions;
import io.meshspan.bench.cost.Usage;
import io.meshspan.cli.common.BundledJar;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import io.meshspan.fixture.kafka.client.SteadyProducer;
import io.meshspan.fixture.kafka.client.TopicAdmin;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code bench/run kafka}. Two runs differ by more than the agent may cost, so it compares brokers
 * of one cluster at the same time: all do the same work, one has the agent, and one jmx_exporter.
 */
@Command(name = "kafka")
public final class KafkaBench implements Callable<Integer> {
  static final int BROKERS = 4;
  private static final int REPLICAS = 3;
  private static final int CONTROLLER = BROKERS + 1;
  private static final int FEW_PARTITIONS = 2 * BROKERS;
  private static final int MANY_PARTITIONS = 1_000;
  private static final int LIGHT_RATE = 1_000;
  private static final int MAX_CREATION_SECONDS = 120;

  /** As in Kafka's own script. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+UseG1GC",
          "-XX:MaxGCPauseMillis=20",
          "-XX:InitiatingHeapOccupancyPercent=35",
          "-XX:MaxInlineLevel=15");

  private static final Duration STEP = Duration.ofSeconds(2);

  /** The agent starts its SDK in the background, which may end after the broker serves. */
  private static final Duration AFTER_START = Duration.ofSeconds(2);

  @Spec private CommandSpec spec;

  @Mixin private final RoundOptions plan = new RoundOptions(1, Duration.ofMinutes(30));

  @Option(names = "--rate", defaultValue = "100000")
  private int rate;

  @Option(names = "--partitions", defaultValue = "" + FEW_PARTITIONS)
  private int partitionCount;

  @Option(names = "--groups", defaultValue = "0")
  private int groups;

  @Option(names = "--baseline", paramLabel = "JAR")
  private Optional<Path> baseline;

  @Option(names = "--repository")
  private Optional<String> repository;

  @Option(names = "--only-load")
  private boolean isOnlyLoad;

  private final List<BrokerWindow> windows = new ArrayList<>();
  private long idleGroups;
  private PrintWriter out;
  private Path exporterJar;
  private List<Path> jars;
  private Backend backend;
  private List<String> agent;

  KafkaBench() {}

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    boolean isStandard = partitionCount == FEW_PARTITIONS && groups == 0 && baseline.isEmpty();
    require(
        !isStandard || rate > LIGHT_RATE,
        "--rate: must be above the light load of 1000, not " + rate);
    require(rate > 0, "--rate: must be 1 or more, not " + rate);
    require(partitionCount >= BROKERS, "--partitions: must be 4 or more, not " + partitionCount);
    require(groups >= 0, "--groups: must be 0 or more, not " + groups);
    baseline.ifPresent(
        jar -> require(Files.isRegularFile(jar), "--baseline: " + jar + " is not a file"));
    require(Usage.isSupported(), "this benchmark needs Linux's /proc");
    out = spec.commandLine().getOut();
    exporterJar = JmxExporter.JARS.fetch(repository, out).get(0);
    jars = KafkaCluster.jarsOf(KafkaCluster.VERSION).fetch(repository, out);
    try (Backend started = Backend.start(BackendConfig.onFreePorts())) {
      backend = started;
      agent = List.of(Cluster.agentOption(BundledJar.AGENT.find(), backend.otlpHttpPort()));
      out.println("Kafka " + KafkaCluster.VERSION + " with " + agent.get(0));
      out.printf("%d partitions, %d groups, %d records a second%n", partitionCount, groups, rate);
      Report report = new Report(rate);
      for (int round = 1; round <= plan.rounds(); round++) {
        runRound(round, isStandard, report);
      }
      var load =
          new LoadReport(
              rate, groups > 0, baseline.isPresent(), windows, plan.rounds(), idleGroups);
      out.printf("%n%s", load.text());
      if (isStandard && !isOnlyLoad) {
        measureStarts(report);
        out.printf("%n%s", report.text());
      }
    }
    return 0;
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  /** All brokers start anew, so that their compiled code is equally old. */
  private void runRound(int round, boolean isStandard, Report report)
      throws IOException, InterruptedException, ExecutionException {
    int traced = RoundOptions.tracedNode(round);
    out.printf("%nround %d of %d: kafka-%d has the agent%n", round, plan.rounds(), traced);
    // The baseline sends elsewhere, so that its spans are not counted.
    try (Backend other = Backend.start(BackendConfig.onFreePorts());
        MeasuredCluster<KafkaCluster> brokers = createBrokers(BROKERS, CONTROLLER);
        TopicAdmin topics = start(brokers, traced, other.otlpHttpPort())) {
      String servers = brokers.cluster.bootstrapServers();
      try (var load = new GroupLoad(topics, servers, partitionCount, groups, rate, !isStandard);
          var exporter = new JmxExporter(brokers.cluster)) {
        var meter = new BrokerMeter(brokers, traced, topics, load.producer, exporter, backend, out);
        meter.warmUp(plan.warmUp());
        require(baseline.isEmpty() || other.spansReceived() > 0, "--baseline: it sends no spans");
        List<Long> before = load.committed();
        windows.addAll(meter.measure(plan));
        List<Long> after = load.committed();
        idleGroups += IntStream.range(0, groups).filter(i -> after.get(i) <= before.get(i)).count();
      }
      if (isStandard && !isOnlyLoad && round == plan.rounds()) {
        countSpans(brokers, topics, report);
      }
    }
  }

  /** The brokers must do equal work, so none is a controller, and each coordinates groups. */
  private TopicAdmin start(MeasuredCluster<KafkaCluster> brokers, int traced, int baselinePort)
      throws IOException, InterruptedException {
    var control = baseline.map(jar -> Cluster.agentOption(jar.toAbsolutePath(), baselinePort));
    KafkaCluster cluster = brokers.cluster;
    cluster.addSetting("min.insync.replicas", "2");
    cluster.addSetting("offsets.topic.num.partitions", "" + BROKERS);
    cluster.addSetting("offsets.topic.replication.factor", "" + BROKERS);
    cluster.start(CONTROLLER, List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));
    cluster.awaitServing(CONTROLLER);
    for (int id = 1; id < JmxExporter.BROKER; id++) {
      brokers.start(id, id == traced ? agent : control.stream().toList());
    }
    brokers.start(JmxExporter.BROKER, List.of(JmxExporter.option(exporterJar, cluster)));
    for (int id = 1; id <= BROKERS; id++) {
      cluster.awaitServing(id);
    }
    return TopicAdmin.connect(cluster.bootstrapServers(), REPLICAS);
  }

  /** A cluster of one, since brokers that start together compete, and wait for each other. */
  private void measureStarts(Report report) throws IOException, InterruptedException {
    try (MeasuredCluster<KafkaCluster> brokers = createBrokers(1, 1)) {
      long spans = backend.spansReceived();
      var unused = startAndStop(brokers, agent); // fills the file cache and the metadata log
      if (backend.spansReceived() == spans) {
        throw brokers.cluster.failure(1, "sent no spans, so there is nothing to measure");
      }
      for (int i = 0; i < (plan.isQuick() ? 1 : 3); i++) {
        report.plainStarts().add(startAndStop(brokers, List.of()));
        report.tracedStarts().add(startAndStop(brokers, agent));
      }
    }
  }

  private static Report.Start startAndStop(
      MeasuredCluster<KafkaCluster> brokers, List<String> options)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    brokers.start(1, options);
    brokers.cluster.awaitServing(1);
    double wall = secondsSince(start);
    sleep(AFTER_START);
    double cpu = brokers.usage().get(0).cpuSeconds();
    brokers.cluster.stop(1); // after a kill, the next start would wait for the old session
    return new Report.Start(wall, cpu);
  }

  private void countSpans(MeasuredCluster<KafkaCluster> brokers, TopicAdmin topics, Report report)
      throws InterruptedException {
    List<TopicPartition> few = topics.growTo(TopicAdmin.ORDERS, FEW_PARTITIONS);
    Flow heavy = windows.get(windows.size() - 1).agent().flow();
    report.volumes().add(new Report.Volume(few.size(), flow(brokers, few, LIGHT_RATE), heavy));
    List<TopicPartition> many = topics.growTo(TopicAdmin.ORDERS, MANY_PARTITIONS);
    Flow light = flow(brokers, many, LIGHT_RATE);
    report.volumes().add(new Report.Volume(many.size(), light, flow(brokers, many, rate)));
  }

  private static SteadyProducer produce(
      MeasuredCluster<KafkaCluster> brokers,
      List<TopicPartition> partitions,
      int recordsPerSecond) {
    // Each partition's batches reserve memory, so the default would limit the load on many.
    long bufferBytes = partitions.size() > FEW_PARTITIONS ? 256L << 20 : 32L << 20;
    return SteadyProducer.start(
        Map.of(
            "bootstrap.servers", brokers.cluster.bootstrapServers(), "buffer.memory", bufferBytes),
        partitions,
        recordsPerSecond,
        TracerProvider.noop().get(""));
  }

  /** Starts a load, and measures once the brokers keep up with it or the warm-up is over. */
  private Flow flow(
      MeasuredCluster<KafkaCluster> brokers, List<TopicPartition> partitions, int recordsPerSecond)
      throws InterruptedException {
    try (SteadyProducer producer = produce(brokers, partitions, recordsPerSecond)) {
      long start = System.nanoTime();
      // Brokers take a while to create the logs of new partitions.
      while (producer.acknowledged() < partitions.size()
          && secondsSince(start) < MAX_CREATION_SECONDS) {
        sleep(Duration.ofMillis(100));
      }
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(plan.isQuick() ? 6 : 60);
      double reached;
      do {
        reached = flow(producer, STEP).operations() / recordsPerSecond;
      } while (Math.abs(reached - 1) > 0.05 && System.nanoTime() < end);
      return flow(producer, Duration.ofSeconds(plan.isQuick() ? 6 : 20));
    }
  }

  private Flow flow(SteadyProducer producer, Duration window) throws InterruptedException {
    return Flow.measure(backend, producer::acknowledged, window);
  }

  private MeasuredCluster<KafkaCluster> createBrokers(int size, int controller) throws IOException {
    List<Integer> ids = IntStream.rangeClosed(1, size).boxed().toList();
    return new MeasuredCluster<>(
        JVM_OPTIONS,
        directory ->
            new KafkaCluster(
                jars,
                new Cluster.Layout(directory, Ports.free(), false),
                List.of(controller),
                ids));
  }

  private static double secondsSince(long nanoTime) {
    return (System.nanoTime() - nanoTime) / 1e9;
  }

  private static void sleep(Duration time) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(time.toNanos());
  }
}
