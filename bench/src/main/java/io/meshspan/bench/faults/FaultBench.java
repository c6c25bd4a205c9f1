package io.meshspan.bench.faults;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.common.BundledJar;
import io.meshspan.cli.common.DurationConverter;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.maven.PinnedJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A run of {@code bench/run faults}: starts a backend and a cluster, and scores the findings. A
 * subclass supplies the cluster, its load and its faults.
 */
public abstract class FaultBench<C extends Cluster> implements Callable<Integer> {
  public static final List<Integer> NODES = List.of(1, 2, 3);

  /** The diagnosis reports no partition in a cluster's first minute, while it forms. */
  protected static final Duration WARM_UP = Duration.ofMinutes(1);

  /** Longer than the 15 s that the diagnosis gives a restarted node, and than a fault's grace. */
  protected static final Duration REST = Duration.ofSeconds(20);

  @Spec protected CommandSpec spec;

  @Option(names = "--seed", defaultValue = "1")
  protected long seed;

  @Option(names = "--only", split = ",", paramLabel = "FAULT")
  protected List<String> only = List.of();

  @Option(names = "--healthy", paramLabel = "TIME", converter = DurationConverter.class)
  protected Optional<Duration> healthyTime;

  @Option(names = "--repository")
  private Optional<String> repository;

  protected final List<InjectedFault> injected = new ArrayList<>();
  protected final List<String> healthySubjects = new ArrayList<>();
  protected final List<String> jvmOptions =
      new ArrayList<>(List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
  protected Path directory;
  protected C cluster;
  protected ObservedBackend backend;

  /** Describes the cluster in {@link #directory}, and does not start it. */
  protected abstract C createCluster() throws IOException;

  /** Starts the nodes and the load, injects the faults, and adds them to {@link #injected}. */
  protected abstract void injectFaults() throws Exception;

  /** Checks the shared options, and creates a folder that stays after the run. */
  protected final void prepare(Collection<String> faults) throws IOException {
    require(
        spec.parent().commandLine().getParseResult().matchedArgs().isEmpty(),
        "put " + spec.name() + " before all options");
    require(healthyTime.isEmpty() || only.isEmpty(), "specify either --healthy or --only");
    only = only.stream().map(name -> name.toLowerCase(Locale.ROOT).replace('_', '-')).toList();
    require(faults.containsAll(only), "--only: expected some of " + faults + ", not " + only);
    directory = Files.createTempDirectory(Path.of("bench", "target").toAbsolutePath(), "faults-");
  }

  protected final void require(boolean isValid, String problem) {
    if (!isValid) {
      throw new ParameterException(spec.commandLine(), problem);
    }
  }

  /** Returns the exit code. Also prints the score of a run that fails half-way. */
  protected final int run(BackendConfig config) throws Exception {
    try (ObservedBackend started = new ObservedBackend(config);
        C nodes = createCluster()) {
      backend = started;
      cluster = nodes;
      Runtime.getRuntime().addShutdownHook(new Thread(nodes::close)); // also ends a paused node
      log("seed " + seed + ", logs in " + directory + ", page at " + backend.page());
      Instant begin = Instant.now();
      try {
        injectFaults();
      } catch (Exception e) {
        if (backend.hasSpans()) {
          printScore(begin);
        }
        throw e;
      }
      printScore(begin);
    }
    return 0;
  }

  private void printScore(Instant begin) throws IOException {
    Timetable timetable = new Timetable(begin, Instant.now(), injected, List.of(), healthySubjects);
    JsonNode findings = backend.findings();
    Files.writeString(directory.resolve("findings.json"), findings.toPrettyString());
    Score score = new Score();
    score.add("seed " + seed, timetable, ReportedFinding.listOf(findings));
    Files.writeString(directory.resolve("score.md"), score.text() + "\n");
    spec.commandLine().getOut().printf("%n%s%n", score.text());
  }

  protected final List<ReportedFinding> findings() throws IOException {
    return ReportedFinding.listOf(backend.findings());
  }

  protected final List<Path> fetch(PinnedJars jars) {
    return jars.fetch(repository, spec.commandLine().getOut());
  }

  /** Starts nodes together, and waits until they serve. */
  public final void start(List<Integer> ids, String... moreOptions)
      throws IOException, InterruptedException {
    Path agent = directory.resolve("meshspan-agent.jar");
    if (!Files.exists(agent)) { // a copy, which a build during the run does not change
      Files.copy(BundledJar.AGENT.find(), agent);
    }
    List<String> options = new ArrayList<>(jvmOptions);
    options.add(Cluster.agentOption(agent, backend.otlpHttpPort()));
    options.addAll(List.of(moreOptions));
    for (int id : ids) {
      cluster.start(id, options);
    }
    for (int id : ids) {
      cluster.awaitServing(id);
      log("node " + id + " serves as " + cluster.nameOf(id));
    }
  }

  /** Stops a node in order, and starts it again. */
  public final void restart(int id) throws IOException, InterruptedException {
    log("restart of node " + id);
    cluster.stop(id);
    start(List.of(id));
  }

  protected final void log(String event) throws IOException {
    String line = Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + event;
    spec.commandLine().getOut().println(line);
    Files.write(directory.resolve("timetable.txt"), List.of(line), CREATE, APPEND);
  }

  public static <T> List<T> shuffled(Collection<T> values, Random random) {
    List<T> copy = new ArrayList<>(values);
    Collections.shuffle(copy, random);
    return copy;
  }
}
