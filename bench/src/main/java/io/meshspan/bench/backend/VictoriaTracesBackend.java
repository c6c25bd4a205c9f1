package io.meshspan.bench.backend;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** VictoriaTraces with its defaults. Its version of July 2025 receives OTLP only over HTTP. */
record VictoriaTracesBackend(Path executable) implements BackendUnderTest {
  @Override
  public String name() {
    return "VictoriaTraces";
  }

  @Override
  public Launch launch(Path data) throws IOException {
    String address = "127.0.0.1:" + BackendUnderTest.freePorts(1).get(0);
    String base = "http://" + address;
    return new Launch(
        new ProcessBuilder(
            executable.toString(), "-httpListenAddr=" + address, "-storageDataPath=" + data),
        Map.of(Protocol.HTTP, base + "/insert/opentelemetry/v1/traces"),
        base,
        base + "/select/jaeger/api/services",
        new SpanCounter(base + "/metrics", "^vt_rows_ingested_total[^ ]* ([0-9.e+]+)$"),
        BenchQuery.jaeger(base + "/select/jaeger"));
  }

  /** It has no write-ahead log. */
  @Override
  public boolean isTemporary(Path data, Path file) {
    return false;
  }

  /** It writes what it has in memory when it stops. */
  @Override
  public void flushAndStop(Launch launch, BackendProcess process, Path data) {
    process.stop();
  }
}
