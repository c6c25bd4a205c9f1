package io.meshspan.bench.backend;

import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.Poll;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Meshspan as {@code ./meshspan up --data} starts it, with the launcher's heap. */
record MeshspanBackend(String durability, String name, Path script) implements BackendUnderTest {
  MeshspanBackend(String durability, String name) {
    this(durability, name, JavaProcess.SCRIPT);
  }

  /** Another build, with the JVM flags of its own launcher. */
  static MeshspanBackend baseline(String durability, Path script, CommandLine command) {
    if (!Files.isRegularFile(script) || !Files.isExecutable(script)) {
      throw new ParameterException(
          command,
          "--baseline: " + script + " is not executable; name another build's meshspan script");
    }
    return new MeshspanBackend(durability, "baseline", script);
  }

  @Override
  public Launch launch(Path data) {
    // Up to port 32767, above which systems choose ports for connections.
    int offset = ThreadLocalRandom.current().nextInt(10_000, 16_000);
    String jaeger = "http://127.0.0.1:" + (16_686 + offset);
    List<BenchQuery> queries = new ArrayList<>(BenchQuery.jaeger(jaeger));
    queries.addAll(BenchQuery.traceQl("http://127.0.0.1:" + (3_200 + offset)));
    List<String> arguments = new ArrayList<>(List.of("up"));
    arguments.addAll(List.of("--data", data.toString(), "--port-offset", "" + offset));
    arguments.addAll(List.of("--durability", durability));
    return new Launch(
        JavaProcess.meshspan(script, arguments),
        BackendUnderTest.otlp(4_317 + offset, 4_318 + offset),
        jaeger,
        jaeger + "/api/services",
        new SpanCounter(jaeger + "/api/meshspan/status", "\"spansHeld\":\\s*(\\d+)"),
        queries);
  }

  @Override
  public boolean isTemporary(Path data, Path file) {
    return file.toString().endsWith(".log");
  }

  @Override
  public void flushAndStop(Launch launch, BackendProcess process, Path data)
      throws IOException, InterruptedException {
    process.stop();
    flush(data);
  }

  /**
   * A backend may leave its newest spans in the log when it stops. A store that is opened with a
   * smaller memtable writes them as a segment.
   */
  static void flush(Path data) throws IOException, InterruptedException {
    try (DiskStore store = DiskStore.open(data, DiskStoreOptions.standard().memTableSpans(1))) {
      Poll.until(
          "Meshspan has written its log as a segment",
          () -> store.segmentSpans() >= store.counts().spans());
    }
  }
}
