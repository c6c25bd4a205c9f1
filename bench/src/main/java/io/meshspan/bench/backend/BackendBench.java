package io.meshspan.bench.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.cli.command.DurationConverter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Puts each backend under the same load and queries it meanwhile. */
@Command(name = "backend")
public final class BackendBench implements Callable<Integer> {
  private static final long WARM_UP_SEED = 41;
  private static final long SEED = 42;

  @Spec private CommandSpec spec;

  @Option(names = "--rate", defaultValue = "20000", split = ",")
  private List<Integer> rates;

  @Option(names = "--protocol", defaultValue = "grpc")
  private BackendUnderTest.Protocol protocol;

  @Option(names = "--for", defaultValue = "60s", converter = DurationConverter.class)
  private Duration runTime;

  @Option(names = "--warm-up", defaultValue = "15s", converter = DurationConverter.class)
  private Duration warmUpTime;

  @Option(names = "--durability", defaultValue = "sync")
  private Durability durability;

  @Option(names = "--no-questions")
  private boolean isWithoutQueries;

  @Option(names = "--json")
  private Path json;

  @Option(names = "--peers")
  private Path peers;

  /** When Meshspan writes to disk; both compares the two. */
  enum Durability {
    SYNC,
    INTERVAL,
    BOTH
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    ObjectNode report = new ObjectMapper().createObjectNode();
    report.put("seconds", runTime.toSeconds()).put("warmUpSeconds", warmUpTime.toSeconds());
    List<BackendUnderTest> backends = backends();
    for (int rate : rates) {
      List<BackendResult> results = new ArrayList<>();
      for (BackendUnderTest backend : backends) {
        System.out.printf(
            "%s: %d spans per second for %d s, after a warm-up of %d s%n",
            backend.name(), rate, runTime.toSeconds(), warmUpTime.toSeconds());
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        try (TemporaryDirectory directory = TemporaryDirectory.create(parent)) {
          BackendResult result = measure(backend, rate, directory.path());
          results.add(result);
          report.withArray("backends").add(result.json().put("rate", rate));
        }
        if (json != null) { // after each backend, since a later one may fail
          Files.writeString(json, report.toPrettyString() + "\n");
        }
      }
      System.out.printf("%n%s%n", Ratios.of(results));
    }
    return 0;
  }

  private List<BackendUnderTest> backends() {
    List<BackendUnderTest> backends = new ArrayList<>();
    if (durability == Durability.BOTH) {
      backends.add(new MeshspanBackend("sync", "Meshspan, sync"));
      backends.add(new MeshspanBackend("interval", "Meshspan, interval"));
    } else {
      backends.add(new MeshspanBackend(durability.name().toLowerCase(Locale.ROOT), "Meshspan"));
    }
    if (peers != null) {
      backends.addAll(peers());
    }
    return backends;
  }

  /** Those that receive the protocol. */
  private List<BackendUnderTest> peers() {
    Map<String, Function<Path, BackendUnderTest>> known =
        protocol == BackendUnderTest.Protocol.GRPC
            ? Map.of("tempo", TempoBackend::new, "jaeger", JaegerBackend::new)
            : Map.of("victoria-traces", VictoriaTracesBackend::new);
    List<String> names = known.keySet().stream().sorted().toList();
    List<BackendUnderTest> found =
        names.stream()
            .filter(name -> Files.isExecutable(peers.resolve(name)))
            .map(name -> known.get(name).apply(peers.resolve(name).toAbsolutePath()))
            .toList();
    if (found.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(),
          "--peers: no executable %s in %s; victoria-traces needs --protocol http, the others grpc"
              .formatted(String.join(" or ", names), peers));
    }
    return found;
  }

  private BackendResult measure(BackendUnderTest backend, int rate, Path directory)
      throws IOException, InterruptedException {
    Path data = Files.createDirectory(directory.resolve("data"));
    BackendUnderTest.Launch launch = backend.launch(data);
    try (BackendProcess process = BackendProcess.start(launch, directory.resolve("backend.log"))) {
      JsonNode warmUp = load(launch, rate, WARM_UP_SEED, warmUpTime, directory);
      long warmUpSpans = awaitSpans(launch.received(), warmUp.path("exported").longValue());
      double cpuBefore = process.cpuSeconds();
      QueryRunner queries = QueryRunner.start(isWithoutQueries ? List.of() : launch.queries());
      JsonNode load = load(launch, rate, SEED, runTime, directory);
      Map<String, QueryTimings> timings = queries.stop();
      if (queries.failures() > 0) {
        System.out.println("  first failed query: " + queries.firstFailure());
      }
      long expected = warmUpSpans + load.path("exported").longValue();
      long received = awaitSpans(launch.received(), expected) - warmUpSpans;
      double cpuSeconds = process.cpuSeconds() - cpuBefore;
      long peakMemory = process.peakMemory();
      long temporaryBytes = DiskUsage.of(backend, data).temporary();
      backend.flushAndStop(launch, process, data);
      return new BackendResult(
          backend.name(),
          load,
          received,
          warmUpSpans,
          cpuSeconds,
          DiskUsage.of(backend, data).kept(),
          temporaryBytes,
          peakMemory,
          timings,
          queries.failures());
    }
  }

  /** Returns the report of {@code meshspan load}. The same seed creates the same spans. */
  private JsonNode load(
      BackendUnderTest.Launch launch, int rate, long seed, Duration time, Path directory)
      throws IOException, InterruptedException {
    Path report = directory.resolve("load.json");
    Path log = directory.resolve("load.log");
    Files.deleteIfExists(report);
    List<String> arguments = new ArrayList<>(List.of("load"));
    arguments.addAll(List.of("--endpoint", launch.otlp().get(protocol), "--seed", "" + seed));
    arguments.addAll(List.of("--protocol", protocol.name().toLowerCase(Locale.ROOT)));
    arguments.addAll(List.of("--rate", "" + rate, "--for", time.toSeconds() + "s"));
    arguments.addAll(List.of("--report", report.toString()));
    Process load =
        JavaProcess.meshspan(arguments)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(load::destroy));
    load.waitFor();
    if (!Files.exists(report)) { // the exit code also says whether spans were dropped
      throw new IOException("meshspan load failed:\n" + Files.readString(log));
    }
    return new ObjectMapper().readTree(report.toFile());
  }

  /** Waits until the backend has received the expected spans or receives no more. */
  private static long awaitSpans(SpanCounter counter, long expected)
      throws IOException, InterruptedException {
    long last = -1;
    long now = 0;
    while (now < expected && now != last) {
      TimeUnit.SECONDS.sleep(5); // also gives each backend the same time to compact its data
      last = now;
      now = counter.read();
    }
    return now;
  }
}
