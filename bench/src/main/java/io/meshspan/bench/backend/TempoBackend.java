package io.meshspan.bench.backend;

import io.meshspan.backend.receive.Protocol;
import io.meshspan.bench.process.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tempo 3 as one process with local blocks. */
record TempoBackend(Path executable) implements BackendUnderTest {
  @Override
  public String name() {
    return "Tempo";
  }

  @Override
  public Launch launch(Path data) throws IOException {
    List<Integer> ports = BackendUnderTest.freePorts(4);
    int otlp = ports.get(0);
    int http = ports.get(1);
    Path config = data.resolveSibling("tempo.yaml");
    Files.writeString(
        config,
        """
        server:
          http_listen_address: 127.0.0.1
          http_listen_port: %d
          grpc_listen_address: 127.0.0.1
          grpc_listen_port: %d
          log_level: warn
        memberlist:
          bind_addr: [127.0.0.1]
          bind_port: %d
          advertise_addr: 127.0.0.1
        distributor:
          receivers:
            otlp: {protocols: {grpc: {endpoint: "127.0.0.1:%d"}}}
        query_frontend:
          query_end_cutoff: 1s
        storage:
          trace:
            backend: local
            local: {path: "%s/blocks"}
            wal: {path: "%s/wal"}
        live_store:
          wal: {path: "%s/live"}
          shutdown_marker_dir: "%s/marker"
        backend_scheduler:
          local_work_path: "%s/scheduler"
        block_builder:
          wal: {path: "%s/builder"}
        overrides:
          defaults:
            ingestion: {rate_limit_bytes: 1000000000, burst_size_bytes: 1000000000, max_traces_per_user: 0}
        usage_report:
          reporting_enabled: false
        """
            .formatted(http, ports.get(2), ports.get(3), otlp, data, data, data, data, data, data));
    String base = "http://127.0.0.1:" + http;
    List<BenchQuery> queries = new ArrayList<>(BenchQuery.traceQl(base));
    queries.add(0, new BenchQuery(BenchQuery.TRACE_BY_ID, base + "/api/v2/traces/{traceId}"));
    return new Launch(
        new ProcessBuilder(executable.toString(), "-config.file=" + config),
        Map.of(Protocol.GRPC, "http://127.0.0.1:" + otlp),
        base,
        base + "/ready",
        metric(base, "tempo_distributor_spans_received_total"),
        queries);
  }

  /** Only {@code blocks} stays, without the blocks that compaction has replaced. */
  @Override
  public boolean isTemporary(Path data, Path file) {
    return !file.startsWith(data.resolve("blocks"))
        || Files.exists(file.resolveSibling("meta.compacted.json"));
  }

  /** Tempo has no command to flush, and does not flush when it stops: this waits for its timers. */
  @Override
  public void flushAndStop(Launch launch, BackendProcess process, Path data)
      throws IOException, InterruptedException {
    String base = launch.url();
    SpanCounter liveTraces = metric(base, "tempo_live_store_live_traces");
    Poll.until("Tempo has logged its live traces", () -> liveTraces.read() == 0);
    Poll.until("Tempo has flushed its blocks", () -> isFlushed(data));
    long discarded = metric(base, "tempo_discarded_spans_total").read();
    if (discarded > 0) {
      System.out.println("  Tempo discarded " + discarded + " spans; they count as received");
    }
    process.kill(); // an orderly stop waits 30 s for a compaction job
  }

  /** Whether each write-ahead block with spans, {@code ID+TENANT+FORMAT}, is also in blocks. */
  static boolean isFlushed(Path data) throws IOException {
    try (Stream<Path> live = Files.list(data.resolve("live"))) {
      for (Path block : live.toList()) {
        String[] name = block.getFileName().toString().split("\\+", -1);
        if (name.length == 3 && hasFile(block, "meta.json", "meta.deleted.json")) {
          Path flushed = data.resolve("blocks").resolve(name[1]).resolve(name[0]);
          if (!hasFile(flushed, "meta.json", "meta.compacted.json")) {
            return false;
          }
        }
      }
      return true;
    }
  }

  /** Tempo renames a file from the first name to the second, so they are tried in this order. */
  private static boolean hasFile(Path directory, String name, String laterName) {
    return Files.exists(directory.resolve(name)) || Files.exists(directory.resolve(laterName));
  }

  private static SpanCounter metric(String base, String name) {
    return new SpanCounter(base + "/metrics", "^" + name + "(?:\\{.*})? ([0-9.e+]+)$");
  }
}
