package io.meshspan.bench.agent;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.bench.cost.MeasuredCluster;
import io.meshspan.bench.cost.Usage;
import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.cli.common.BundledJar;
import io.meshspan.cli.common.DurationConverter;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.cassandra.CassandraCluster;
import io.meshspan.fixture.cassandra.ShopClient;
import io.meshspan.fixture.cassandra.ShopLoad;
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
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bench/run evidence}: the agent beside the same agent with its sources of evidence off. */
@Command(name = "evidence")
public final class EvidenceBench implements Callable<Integer> {
  private static final Pattern SAFEPOINT =
      Pattern.compile("\\[(\\d+)ms\\] Safepoint \"(\\w+)\".*Total: (\\d+) ns");
  private static final int PARTITIONS = 1_000;
  private static final int TABLES = 200;

  /** The agent reads more counters in its first two minutes. */
  private static final Duration WARM_UP = Duration.ofMinutes(3);

  private static final String LOG4J_CONFIGURATION =
      """
      appender.file.type=File
      appender.file.name=file
      appender.file.fileName=/dev/null
      appender.file.layout.type=PatternLayout
      appender.file.layout.pattern=[%d] %p %m (%c)%n
      rootLogger=INFO, file
      """;

  enum EvidencePart {
    BROKER,
    CASSANDRA,
    LOGS,
    THREADS
  }

  @Spec private CommandSpec spec;

  @Option(names = "--for", defaultValue = "40s", converter = DurationConverter.class)
  private Duration length;

  @Option(names = "--only", split = ",", defaultValue = "broker,cassandra,logs,threads")
  private List<EvidencePart> parts;

  @Option(names = "--repository")
  private Optional<String> repository;

  private PrintWriter out;
  private List<Path> jars;
  private Backend backend;
  private Path folder;

  EvidenceBench() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (length.toSeconds() < 20) {
      throw new ParameterException(spec.commandLine(), "--for: must be 20s or more");
    }
    if (!Usage.isSupported()) {
      throw new ParameterException(spec.commandLine(), "this benchmark needs Linux's /proc");
    }
    out = spec.commandLine().getOut();
    jars = KafkaCluster.jarsOf(KafkaCluster.VERSION).fetch(repository, out);
    try (Backend started = Backend.start(BackendConfig.onFreePorts());
        TemporaryDirectory directory = TemporaryDirectory.create(Path.of("bench/target"))) {
      backend = started;
      folder = directory.path();
      Files.writeString(folder.resolve("log4j2.properties"), LOG4J_CONFIGURATION);
      out.printf("%-48s %10s %10s %10s%n", "", "on", "off", "more");
      for (EvidencePart part : parts) {
        long spans = backend.spansReceived();
        switch (part) {
          case BROKER -> measureBrokers();
          case CASSANDRA -> measureCassandra();
          case LOGS -> measureLogs();
          case THREADS -> measureStops();
        }
        out.printf("  (%d spans arrived)%n", backend.spansReceived() - spans);
      }
    }
    return 0;
  }

  /** Two clusters of one, since in a larger cluster the active controller has more work. */
  private void measureBrokers() throws IOException, InterruptedException {
    try (MeasuredCluster<KafkaCluster> on = startBroker(true);
        MeasuredCluster<KafkaCluster> off = startBroker(false);
        SteadyProducer toOn = produce(on.cluster);
        SteadyProducer toOff = produce(off.cluster)) {
      compare("broker", on, off);
      print("broker: thousands of records", toOn.acknowledged() / 1e3, toOff.acknowledged() / 1e3);
    }
  }

  private void measureCassandra() throws IOException, InterruptedException {
    try (MeasuredCluster<CassandraCluster> on = startCassandra(true);
        MeasuredCluster<CassandraCluster> off = startCassandra(false);
        ShopClient ofOn = createTables(on.cluster);
        ShopClient ofOff = createTables(off.cluster);
        ShopLoad toOn = new ShopLoad(ofOn, 20);
        ShopLoad toOff = new ShopLoad(ofOff, 20)) {
      compare("Cassandra", on, off);
      print("Cassandra: thousands of requests", toOn.succeeded() / 1e3, toOff.succeeded() / 1e3);
    }
  }

  private MeasuredCluster<CassandraCluster> startCassandra(boolean isOn)
      throws IOException, InterruptedException {
    List<Path> server = CassandraCluster.jarsOf(CassandraCluster.VERSION).fetch(repository, out);
    var node =
        new MeasuredCluster<>(
            List.of("-XX:+UseG1GC", "-Xmx1g", "-Dcassandra.test.flush_local_schema_changes=false"),
            data -> new CassandraCluster(server, data).withOneSeed());
    node.start(1, agent(isOn));
    node.cluster.awaitServing(1);
    return node;
  }

  private static ShopClient createTables(CassandraCluster node) {
    ShopClient client = new ShopClient(node);
    client.execute(
        "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}");
    client.createEmptyTables(TABLES);
    return client;
  }

  private void compare(String server, MeasuredCluster<?> on, MeasuredCluster<?> off)
      throws IOException, InterruptedException {
    Thread.sleep(WARM_UP.toMillis());
    List<Usage> onBefore = on.usage();
    List<Usage> offBefore = off.usage();
    Duration time = length.multipliedBy(3); // some counters are read rarely
    Thread.sleep(time.toMillis());
    List<Usage> used = List.of(on.usageSince(onBefore).get(0), off.usageSince(offBefore).get(0));
    printRates(server + ": the agent's threads", used, time, Usage::agentSeconds);
    printRates(
        server + ": of these, reading MBeans",
        used,
        time,
        usage -> usage.seconds("meshspan-counte"::equals));
    printRates(
        server + ": the JVM's own thread", used, time, usage -> usage.seconds("VM Thread"::equals));
    printRates(
        server + ": all but the compilers",
        used,
        time,
        usage -> usage.cpuSeconds() - usage.compilerSeconds());
  }

  private MeasuredCluster<KafkaCluster> startBroker(boolean isOn)
      throws IOException, InterruptedException {
    List<Integer> ids = List.of(1);
    MeasuredCluster<KafkaCluster> broker =
        new MeasuredCluster<>(
            List.of("-XX:+UseG1GC"),
            data ->
                new KafkaCluster(jars, new Cluster.Layout(data, Ports.free(), false), ids, ids));
    broker.start(1, agent(isOn));
    broker.cluster.awaitServing(1);
    return broker;
  }

  private static SteadyProducer produce(KafkaCluster broker) throws InterruptedException {
    try (TopicAdmin topics = TopicAdmin.connect(broker.bootstrapServers())) {
      return SteadyProducer.start(
          Map.of("bootstrap.servers", broker.bootstrapServers()),
          topics.growTo(TopicAdmin.ORDERS, PARTITIONS),
          100,
          TracerProvider.noop().get(""));
    }
  }

  private void printRates(
      String what, List<Usage> used, Duration time, ToDoubleFunction<Usage> seconds) {
    double[] rates =
        used.stream().mapToDouble(seconds).map(each -> 1e6 * each / time.toMillis()).toArray();
    print(what + ", ms/s", rates[0], rates[1]);
  }

  private void measureLogs() throws IOException, InterruptedException {
    double[][] figures = runLoads(EvidencePart.LOGS);
    List<String> rows =
        List.of("flood: events a second", "flood: % of a core", "heap after different errors, MB");
    for (int i = 0; i < rows.size(); i++) {
      print(rows.get(i), figures[0][i], figures[1][i]);
    }
  }

  private void measureStops() throws IOException, InterruptedException {
    double[][] starts = runLoads(EvidencePart.THREADS);
    if (longestStop(true, starts[0][0], "ThreadDump") == 0) {
      throw new IOException("the agent took no stacks, so there is nothing to measure");
    }
    for (var row :
        List.of(
            Map.entry("stop", "(?!G1).*"),
            Map.entry("stop for stacks", "ThreadDump"),
            Map.entry("collection", "G1.*"))) {
      print(
          "2,000 threads: longest " + row.getKey() + ", ms",
          longestStop(true, starts[0][0], row.getValue()),
          longestStop(false, starts[1][0], row.getValue()));
    }
  }

  private double longestStop(boolean isOn, double fromMillis, String operations)
      throws IOException {
    return SAFEPOINT
        .matcher(Files.readString(safepointLog(isOn)))
        .results()
        .filter(
            stop ->
                Double.parseDouble(stop.group(1)) > fromMillis && stop.group(2).matches(operations))
        .mapToDouble(stop -> Long.parseLong(stop.group(3)) / 1e6)
        .max()
        .orElse(0);
  }

  /** Returns the figures of a process with the sources on, and of one with the sources off. */
  private double[][] runLoads(EvidencePart part) throws IOException, InterruptedException {
    Process on = startLoad(part, true);
    Process off = startLoad(part, false);
    try {
      return new double[][] {figuresOf(on), figuresOf(off)};
    } finally {
      on.destroyForcibly();
      off.destroyForcibly();
    }
  }

  private Process startLoad(EvidencePart part, boolean isOn) throws IOException {
    List<String> arguments = agent(isOn);
    arguments.addAll(List.of("-XX:+UseG1GC", "-Xms256m", "-Xmx256m", "-cp"));
    arguments.add(
        jars.stream()
            .map(Path::toString)
            .collect(Collectors.joining(":", folder + ":bench/target/classes:", "")));
    arguments.add("-Xlog:safepoint:file=" + safepointLog(isOn) + ":uptimemillis");
    arguments.addAll(List.of(EvidenceLoad.class.getName(), part.name(), "" + length.toSeconds()));
    return JavaProcess.builder(arguments).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  private static double[] figuresOf(Process load) throws IOException, InterruptedException {
    String line = load.inputReader().readLine();
    if (load.waitFor() != 0) {
      throw new IOException("the measured process failed; its error is above");
    }
    return Arrays.stream(line.split(" ")).mapToDouble(Double::parseDouble).toArray();
  }

  private Path safepointLog(boolean isOn) {
    return folder.resolve(isOn ? "on.log" : "off.log");
  }

  private List<String> agent(boolean isOn) {
    List<String> options = new ArrayList<>();
    options.add(Cluster.agentOption(BundledJar.AGENT.find(), backend.otlpHttpPort()));
    if (!isOn) {
      List.of("logs", "threads", "exit", "resources", "counters", "settings")
          .forEach(source -> options.add("-Dmeshspan.evidence." + source + "=off"));
    }
    return options;
  }

  private void print(String what, double on, double off) {
    out.printf(Locale.ROOT, "%-48s %10.2f %10.2f %+10.2f%n", what, on, off, on - off);
  }
}
