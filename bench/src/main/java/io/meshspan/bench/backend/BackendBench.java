package io.meshspan.bench.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.cli.common.DurationConverter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
  private static final List<Integer> CURVE_RATES =
      List.of(1_000, 5_000, 10_000, 20_000, 35_000, 50_000, 70_000, 100_000, 200_000, 400_000);

  @Spec private CommandSpec spec;

  @Option(names = "--rate", defaultValue = "20000", split = ",")
  private List<Integer> rates;

  @Option(names = "--curve")
  private boolean isCurve;

  @Option(names = "--traffic", defaultValue = "mesh")
  private Workload workload;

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

  @Option(names = "--baseline", paramLabel = "SCRIPT")
  private Path baseline;

  /** When Meshspan writes to disk; both compares the two. */
  enum Durability {
    SYNC,
    INTERVAL,
    BOTH
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (workload == Workload.SERVICES && protocol != BackendUnderTest.Protocol.HTTP) {
      throw new ParameterException(spec.commandLine(), "--traffic services needs --protocol http");
    }
    ObjectNode report = new ObjectMapper().createObjectNode();
    report.put("seconds", runTime.toSeconds()).put("warmUpSeconds", warmUpTime.toSeconds());
    List<BackendUnderTest> backends = backends();
    Curve curve = new Curve();
    for (int rate : isCurve ? CURVE_RATES : rates) {
      List<BackendResult> results = new ArrayList<>();
      for (BackendUnderTest backend : List.copyOf(backends)) {
        System.out.printf(
            "%s: %d spans per second for %d s, after a warm-up of %d s%n",
            backend.name(), rate, runTime.toSeconds(), warmUpTime.toSeconds());
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        try (TemporaryDirectory directory = TemporaryDirectory.create(parent)) {
          BackendResult result = measure(backend, rate, directory.path());
          results.add(result);
          curve.add(rate, result);
          if (isCurve && result.lost() > 0) {
            backends.remove(backend);
          }
          report.withArray("backends").add(result.json().put("rate", rate));
        }
        if (json != null) { // after each backend, since a later one may fail
          Files.writeString(json, report.toPrettyString() + "\n");
        }
      }
      System.out.printf("%n%s%n", Ratios.of(results));
      if (backends.isEmpty()) {
        break;
      }
    }
    if (isCurve || rates.size() > 1) {
      System.out.println(curve.table());
    }
    return 0;
  }

  private List<BackendUnderTest> backends() {
    List<BackendUnderTest> backends = new ArrayList<>();
    String mode = durability == Durability.INTERVAL ? "interval" : "sync";
    if (durability == Durability.BOTH) {
      backends.add(new MeshspanBackend("sync", "Meshspan, sync"));
      backends.add(new MeshspanBackend("interval", "Meshspan, interval"));
    } else {
      backends.add(new MeshspanBackend(mode, "Meshspan"));
    }
    if (baseline != null) {
      backends.add(MeshspanBackend.baseline(mode, baseline, spec.commandLine()));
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
            ? Map.of("jaeger", JaegerBackend::new)
            : Map.of("victoria-traces", VictoriaTracesBackend::new, "jaeger", JaegerBackend::new);
    List<String> names = known.keySet().stream().sorted().toList();
    List<BackendUnderTest> found =
        names.stream()
            .filter(name -> Files.isExecutable(peers.resolve(name)))
            .map(name -> known.get(name).apply(peers.resolve(name).toAbsolutePath()))
            .toList();
    if (found.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(),
          "--peers: no executable %s in %s; victoria-traces needs --protocol http"
              .formatted(String.join(" or ", names), peers));
    }
    return found;
  }

  private BackendResult measure(BackendUnderTest backend, int rate, Path directory)
      throws IOException, InterruptedException {
    Path data = Files.createDirectory(directory.resolve("data"));
    BackendUnderTest.Launch launch = backend.launch(data);
    try (BackendProcess process = BackendProcess.start(launch, directory.resolve("backend.log"))) {
      List<BenchQuery> asked =
          isWithoutQueries
              ? List.of()
              : launch.queries().stream().map(query -> query.about(workload)).toList();
      QueryRunner warmUpQueries = QueryRunner.start(asked);
      JsonNode warmUp = load(launch, rate, WARM_UP_SEED, warmUpTime, directory);
      var unused = warmUpQueries.stop();
      long warmUpSpans = awaitSpans(launch.received(), warmUp.path("exported").longValue());
      double cpuBefore = process.cpuSeconds();
      QueryRunner queries = QueryRunner.start(asked);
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

  /** Returns the report of the sender. The same seed creates the same spans. */
  private JsonNode load(
      BackendUnderTest.Launch launch, int rate, long seed, Duration time, Path directory)
      throws IOException, InterruptedException {
    return workload == Workload.SERVICES
        ? ServiceLoad.run(launch.otlp().get(protocol), rate, seed, time)
        : MeshLoad.run(
            launch,
            protocol,
            directory,
            "--seed=" + seed,
            "--rate=" + rate,
            "--for=" + time.toSeconds() + "s");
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
