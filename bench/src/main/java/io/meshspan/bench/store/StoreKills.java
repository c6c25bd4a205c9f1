package io.meshspan.bench.store;

import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.TemporaryDirectory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Sends spans through two backends into two shards, and kills each backend and one shard once.
 * Fails if an acknowledged span is missing.
 */
@Command(name = "store-kills")
public final class StoreKills implements Callable<Integer> {
  private static final int SENDERS = 16;
  private static final long NANOS_PER_SPAN = 100_000;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final int firstOffset = ThreadLocalRandom.current().nextInt(10_000, 11_000);
  private final Process[] backends = new Process[2];
  private final AtomicLong retries = new AtomicLong();

  @Option(names = "--spans", defaultValue = "20000000")
  private int spans;

  @Option(names = "--in", defaultValue = "${sys:java.io.tmpdir}")
  private Path parent;

  private interface Step {
    void run() throws IOException;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> IntStream.range(0, 2).forEach(this::kill)));
    try (TemporaryDirectory directory = TemporaryDirectory.create(parent);
        LocalShards shards = LocalShards.start(directory.path())) {
      long started = System.nanoTime();
      long[] acknowledged = send(shards, directory.path());
      System.out.printf(
          Locale.ROOT,
          "%,d spans acknowledged in %d s; %,d requests were sent again%n",
          acknowledged.length,
          Duration.ofNanos(System.nanoTime() - started).toSeconds(),
          retries.get());
      IntStream.range(0, 2).forEach(this::kill);
      return check(acknowledged, shards) ? 0 : 1;
    }
  }

  /** Returns the ids of the spans; each request is sent until it is acknowledged. */
  private long[] send(LocalShards shards, Path logs) throws IOException, InterruptedException {
    start(0, shards, logs);
    start(1, shards, logs);
    // One after each seventh of the spans.
    List<Step> steps =
        List.of(
            () -> kill(0), () -> start(0, shards, logs),
            () -> shards.servers().get(0).kill(), () -> shards.servers().get(0).start(),
            () -> kill(1), () -> start(1, shards, logs));
    OtlpRequests requests =
        new OtlpRequests(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()), NANOS_PER_SPAN);
    long[] ids = new long[spans + OtlpRequests.BATCH_SIZE];
    int sent = 0;
    try (Senders senders = new Senders(SENDERS)) {
      for (int step = 0; sent < spans; ) {
        OtlpRequests.Request request = requests.next();
        for (var span : request.spans) {
          ids[sent++] = Long.parseUnsignedLong(span.getSpanId(), 16);
        }
        senders.send(() -> deliver(request));
        if (step < steps.size() && sent > (step + 1L) * spans / (steps.size() + 1)) {
          steps.get(step++).run();
        }
      }
    }
    return Arrays.copyOf(ids, sent);
  }

  private int offset(int backend) {
    return firstOffset + 100 * backend;
  }

  private void start(int backend, LocalShards shards, Path logs) throws IOException {
    String urls = shards.urls().stream().map(URI::toString).collect(Collectors.joining(","));
    backends[backend] =
        JavaProcess.meshspan(
                List.of(
                    "up", "--store", "clickhouse=" + urls, "--port-offset", "" + offset(backend)))
            .redirectErrorStream(true)
            .redirectOutput(logs.resolve("backend-" + backend + ".log").toFile())
            .start();
  }

  private void kill(int backend) {
    if (backends[backend] != null) {
      backends[backend].destroyForcibly().onExit().join();
    }
  }

  private void deliver(OtlpRequests.Request request) {
    long started = System.nanoTime();
    for (int backend = ThreadLocalRandom.current().nextInt(2); ; backend = 1 - backend) {
      HttpRequest post =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + (4_318 + offset(backend)) + "/v1/traces"))
              .header("Content-Type", "application/x-protobuf")
              .timeout(Duration.ofSeconds(30))
              .POST(HttpRequest.BodyPublishers.ofByteArray(request.body))
              .build();
      if (http.sendAsync(post, HttpResponse.BodyHandlers.discarding())
          .handle((response, failure) -> response != null && response.statusCode() == 200)
          .join()) {
        return;
      } else if (System.nanoTime() - started > Duration.ofMinutes(2).toNanos()) {
        throw new IllegalStateException("no backend has accepted a request for two minutes");
      }
      retries.incrementAndGet();
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private boolean check(long[] acknowledged, LocalShards shards)
      throws IOException, InterruptedException {
    Arrays.sort(acknowledged);
    BitSet isStored = new BitSet(acknowledged.length);
    long rows = 0;
    // Only spans that can be found by their trace's id count.
    String query =
        URLEncoder.encode(
            "SELECT span_id FROM meshspan.spans WHERE trace_low IN (SELECT trace_low FROM meshspan.traces WHERE NOT is_link) FORMAT RowBinary",
            StandardCharsets.UTF_8);
    for (URI shard : shards.urls()) {
      HttpRequest request = HttpRequest.newBuilder(URI.create(shard + "/?query=" + query)).build();
      try (InputStream in =
          new BufferedInputStream(
              http.send(request, HttpResponse.BodyHandlers.ofInputStream()).body())) {
        for (ByteBuffer id = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN);
            in.readNBytes(id.array(), 0, 8) == 8;
            rows++) {
          isStored.set(Arrays.binarySearch(acknowledged, id.getLong(0)));
        }
      }
    }
    int missing = acknowledged.length - isStored.cardinality();
    System.out.printf(
        Locale.ROOT, "missing: %,d; stored twice: %,d%n", missing, rows - isStored.cardinality());
    return missing == 0;
  }
}
