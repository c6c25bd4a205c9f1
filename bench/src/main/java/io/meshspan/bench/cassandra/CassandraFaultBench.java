package io.meshspan.bench.cassandra;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.bench.process.FaultRuns;
import io.meshspan.cli.common.BundledJar;
import io.meshspan.cli.common.DurationConverter;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.cassandra.CassandraCluster;
import io.meshspan.fixture.cassandra.ShopClient;
import io.meshspan.fixture.cassandra.ShopLoad;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bench/run faults cassandra}: injects faults one by one, and scores the findings. */
@Command(name = "cassandra")
public final class CassandraFaultBench implements Callable<Integer> {
  private static final int REQUESTS_PER_SECOND = 50;
  private static final int JOINING_NODE = 4;
  private static final Duration AFTER_FINDING = Duration.ofSeconds(5);

  @Spec private CommandSpec spec;

  @Option(names = "--seed", defaultValue = "1")
  private long seed;

  @Option(names = "--only", split = ",", paramLabel = "FAULT")
  private List<CassandraFault> only = List.of();

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      defaultValue = "100s",
      converter = DurationConverter.class)
  private Duration maxWait;

  @Option(names = "--healthy", paramLabel = "TIME", converter = DurationConverter.class)
  private Optional<Duration> healthyTime;

  @Option(names = "--repository")
  private Optional<String> repository;

  private final List<Trial> trials = new ArrayList<>();
  private final Map<Long, Set<String>> confidences = new HashMap<>();
  private PrintWriter out;
  private Path directory;
  private Backend backend;
  private CassandraCluster cluster;
  private List<String> jvmOptions;

  CassandraFaultBench() {}

  @Override
  public Integer call() throws Exception {
    if (!spec.parent().commandLine().getParseResult().matchedArgs().isEmpty()) {
      throw new ParameterException(spec.commandLine(), "put cassandra before all options");
    }
    if (healthyTime.isPresent() && !only.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "specify either --healthy or --only");
    }
    out = spec.commandLine().getOut();
    List<Path> jars = CassandraCluster.jarsOf(CassandraCluster.VERSION).fetch(repository, out);
    directory = FaultRuns.createDirectory();
    // A copy, so that a build during the run does not change the nodes' agent.
    Path agent = Files.copy(BundledJar.AGENT.find(), directory.resolve("meshspan-agent.jar"));
    try (Backend started =
            Backend.start(BackendConfig.onFreePorts().withData(directory.resolve("backend")));
        CassandraCluster nodes = new CassandraCluster(jars, directory)) {
      backend = started;
      cluster = nodes;
      jvmOptions =
          List.of(
              "-Xms512m",
              "-Xmx512m",
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=1",
              Cluster.agentOption(agent, backend.otlpHttpPort()));
      out.printf("Logs: %s%nPage: http://%s:%d%n", directory, Ports.HOST, backend.queryPort());
      try {
        run();
      } finally {
        String score = new TrialScore(trials, findings(), confidences).text();
        Files.writeString(directory.resolve("score.md"), score + "\n");
        out.printf("%n%s%n", score);
      }
      if (backend.spansReceived() == 0) {
        throw cluster.failure(1, "sent no spans, so the score is invalid");
      }
    }
    return 0;
  }

  private void run() throws Exception {
    if (healthyTime.isEmpty()) {
      cluster.enableHostFaults();
    }
    start(FaultRuns.NODES);
    Instant warm = Instant.now().plus(FaultRuns.WARM_UP);
    Random random = new Random(seed);
    try (ShopClient client = new ShopClient(cluster);
        ShopLoad load = new ShopLoad(client, REQUESTS_PER_SECOND)) {
      if (healthyTime.isPresent()) {
        runMaintenance(client, healthyTime.get(), shuffledNodes(random));
      } else {
        CassandraFaultInjector injector =
            new CassandraFaultInjector(cluster, jvmOptions, client, load);
        List<CassandraFault> faults = only.isEmpty() ? CassandraFault.timetable(random) : only;
        log("seed " + seed + ": " + faults);
        sleepUntil(warm);
        for (CassandraFault fault : faults) {
          runTrial(fault, injector.plan(fault, shuffledNodes(random)));
        }
      }
      log("end: " + load.succeeded() + " requests succeeded, " + load.failed() + " failed");
    }
  }

  private void runTrial(CassandraFault fault, CassandraFaultInjector.Plan plan) throws Exception {
    // An open finding of an equal fault would continue, and no new one would name this fault.
    Poll.within(
        maxWait,
        () ->
            findings().stream()
                .filter(finding -> !finding.hasNonNull("until"))
                .noneMatch(open -> plan.expected().stream().anyMatch(each -> each.matches(open))));
    String title = "fault " + (trials.size() + 1) + " " + fault;
    log(title + " begins: " + plan.expected());
    Instant start = Instant.now();
    CassandraFaultInjector.ActiveFault active = plan.injection().call();
    Instant onset = Instant.now();
    log(title + " exists");
    Poll.until(
        "Cassandra shows " + title,
        () -> {
          findings(); // records their confidence meanwhile
          return active.symptom().call();
        });
    log(title + " shows in Cassandra");

    Supplier<Trial> trial = () -> new Trial(fault, plan.expected(), start, onset, Instant.now());
    Poll.within(
        Duration.between(Instant.now(), onset.plus(maxWait)),
        () -> trial.get().delay(findings()).isPresent());
    TimeUnit.SECONDS.sleep(AFTER_FINDING.toSeconds());
    trials.add(trial.get());
    log(title + " ends: " + new TrialScore(trials, findings(), confidences).row(trial.get()));

    active.undo().close();
    Poll.until("the nodes agree after " + title, cluster::isHealthy);
    Instant rested = Instant.now().plus(FaultRuns.REST);
    Poll.until("Cassandra no longer shows " + title, () -> !active.symptom().call());
    log(title + " is healed");
    sleepUntil(rested);
  }

  /** An operation starts late if the one before it has not ended. */
  private void runMaintenance(ShopClient client, Duration time, List<Integer> nodes)
      throws Exception {
    Instant start = Instant.now();
    IntFunction<Instant> atPercent = n -> start.plus(time.multipliedBy(n).dividedBy(100));
    sleepUntil(atPercent.apply(10));
    for (int id : nodes) {
      boolean moves = id == nodes.get(1);
      log("restart of node " + id + (moves ? " at a new address" : ""));
      if (id == nodes.get(0)) {
        cluster.admin(id).drain();
        log("node " + id + " is drained");
        TimeUnit.SECONDS.sleep(5);
      }
      cluster.stop(id);
      if (moves) {
        cluster.changeAddress(id);
      }
      start(List.of(id));
    }
    sleepUntil(atPercent.apply(35));
    log("CREATE TABLE");
    client.createTable("reviews");
    sleepUntil(atPercent.apply(45));
    log("full repair");
    cluster.admin(nodes.get(0)).repair();
    sleepUntil(atPercent.apply(55));
    log("join of node " + JOINING_NODE);
    start(List.of(JOINING_NODE));
    sleepUntil(atPercent.apply(75));
    log("decommission of node " + JOINING_NODE);
    cluster.admin(JOINING_NODE).decommission();
    cluster.stop(JOINING_NODE);
    log("node " + JOINING_NODE + " has left");
    TimeUnit.SECONDS.sleep(FaultRuns.REST.toSeconds());
    sleepUntil(start.plus(time));
  }

  private void start(List<Integer> ids) throws Exception {
    FaultRuns.start(cluster, ids, jvmOptions);
    Poll.until("the nodes agree", cluster::isHealthy);
    for (int id : ids) {
      log("node " + id + " serves as " + cluster.nameOf(id));
    }
  }

  private List<JsonNode> findings() throws IOException {
    List<JsonNode> findings = FaultRuns.saveFindings(backend, directory);
    for (JsonNode each : findings) {
      confidences
          .computeIfAbsent(each.path("id").asLong(), id -> new LinkedHashSet<>())
          .add(each.path("confidence").asText());
    }
    return findings;
  }

  private void log(String event) throws IOException {
    String line = Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + event;
    out.println(line);
    Files.write(
        directory.resolve("timetable.txt"),
        List.of(line),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private static List<Integer> shuffledNodes(Random random) {
    List<Integer> nodes = new ArrayList<>(FaultRuns.NODES);
    Collections.shuffle(nodes, random);
    return nodes;
  }

  private static void sleepUntil(Instant time) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), time).toMillis());
  }
}
