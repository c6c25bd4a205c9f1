package io.meshspan.bench.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.bench.process.TemporaryDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The processor time of the diagnosis's thread, against that of all other threads of a backend that
 * receives and stores spans. The JVM's compiler and garbage collector count for neither.
 */
@Command(name = "diagnosis-cost")
public final class DiagnosisCost implements Callable<Integer> {
  private static final Duration WARM_UP = Duration.ofSeconds(40);
  private static final Duration MEASURED = Duration.ofSeconds(50);
  private static final int SENDERS = 4;
  private static final String SENDER = "bench-sender";

  @Option(names = "--nodes", defaultValue = "1000")
  private int nodes;

  @Option(names = "--rate", defaultValue = "10000")
  private int rate;

  @Option(names = "--traffic", defaultValue = "MESH")
  private Traffic traffic;

  private enum Traffic {
    MESH,
    SERVICES
  }

  private record CpuNanos(long diagnosis, long ingest) {}

  DiagnosisCost() {}

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    // About when the requests will be ready; the diagnosis allows a minute.
    long firstSpan = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + 30_000);
    Duration time = WARM_UP.plus(MEASURED);
    List<Export> requests =
        traffic == Traffic.MESH
            ? MeshTraffic.of(nodes, rate, firstSpan, time)
            : new ServiceTraffic(nodes, rate, firstSpan).exports(time);
    List<Export> warmUp = requests.stream().filter(each -> each.at() < WARM_UP.toNanos()).toList();
    List<Export> measured = requests.subList(warmUp.size(), requests.size());
    ExecutorService senders =
        Executors.newFixedThreadPool(SENDERS, task -> new Thread(task, SENDER));
    try (TemporaryDirectory directory = TemporaryDirectory.create(Path.of("bench", "target"));
        Backend backend = Backend.start(BackendConfig.onFreePorts().withData(directory.path()))) {
      URI receiver = URI.create("http://127.0.0.1:" + backend.otlpHttpPort() + "/v1/traces");
      long start = System.nanoTime();
      send(warmUp, receiver, start, senders);
      CpuNanos before = cpuNanos();
      send(measured, receiver, start, senders);
      CpuNanos after = cpuNanos();
      double spans = measured.stream().mapToInt(Export::spans).sum();
      double ingest = (after.ingest() - before.ingest()) / spans;
      double diagnosis = (after.diagnosis() - before.diagnosis()) / spans;
      System.out.printf(
          Locale.ROOT,
          "receiving and storing: %.0f ns a span%ndiagnosis: %.0f ns a span, %.1f %% more%n",
          ingest,
          diagnosis,
          100 * diagnosis / ingest);
      printCoverage(backend);
    } finally {
      senders.shutdownNow();
    }
    return 0;
  }

  private static void send(List<Export> requests, URI receiver, long start, ExecutorService senders)
      throws InterruptedException, ExecutionException {
    Queue<Export> queue = new ConcurrentLinkedQueue<>(requests);
    Callable<Void> sender =
        () -> {
          for (var next = queue.poll(); next != null; next = queue.poll()) {
            TimeUnit.NANOSECONDS.sleep(start + next.at() - System.nanoTime());
            post(receiver, next.body());
          }
          return null;
        };
    for (Future<Void> each : senders.invokeAll(Collections.nCopies(SENDERS, sender))) {
      each.get();
    }
  }

  /** This client does all its work on the calling thread, which is not counted. */
  private static void post(URI receiver, ByteString body) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) receiver.toURL().openConnection();
    connection.setDoOutput(true);
    connection.setRequestProperty("Content-Type", "application/x-protobuf");
    try (OutputStream out = connection.getOutputStream()) {
      body.writeTo(out);
    }
    connection.getInputStream().close(); // throws unless the spans were taken
  }

  private static CpuNanos cpuNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long diagnosis = 0;
    long ingest = 0;
    for (ThreadInfo thread : threads.dumpAllThreads(false, false, 0)) {
      long nanos = Math.max(0, threads.getThreadCpuTime(thread.getThreadId()));
      if (thread.getThreadName().equals("meshspan-diagnosis")) {
        diagnosis += nanos;
      } else if (!List.of(SENDER, "main").contains(thread.getThreadName())) {
        ingest += nanos;
      }
    }
    return new CpuNanos(diagnosis, ingest);
  }

  /** A diagnosis that skips spans would be cheap. */
  private static void printCoverage(Backend backend) throws IOException {
    URI route = URI.create("http://127.0.0.1:" + backend.queryPort() + "/api/meshspan/findings");
    JsonNode json;
    try (InputStream body = route.toURL().openStream()) {
      json = new ObjectMapper().readTree(body);
    }
    long open =
        json.path("findings").valueStream().filter(each -> each.path("until").isNull()).count();
    System.out.printf("nodes watched: %s; open findings: %d%n", json.path("nodes"), open);
    json.path("notWatched").findValuesAsText("sentence").forEach(System.out::println);
  }
}
