package io.meshspan.sdk.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a batch that a backend answers with status 500 while it accepts others. */
final class UnclearFailureTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final int BATCH = 10;

  @TempDir Path directory;
  private final List<String> accepted = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private SdkTracerProvider provider;
  private volatile boolean isMended;

  @BeforeEach
  void startBackend() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void closeResources() {
    provider.shutdown().join(60, TimeUnit.SECONDS);
    server.stop(0);
  }

  /** Fails for spans named "strange" until it is repaired. */
  private void answer(HttpExchange exchange) throws IOException {
    List<String> names =
        ExportTraceServiceRequest.parseFrom(exchange.getRequestBody())
            .getResourceSpansList()
            .stream()
            .flatMap(resource -> resource.getScopeSpansList().stream())
            .flatMap(scope -> scope.getSpansList().stream())
            .map(span -> span.getName())
            .toList();
    boolean fails = names.contains("strange") && !isMended;
    if (!fails) {
      accepted.addAll(names);
    }
    exchange.sendResponseHeaders(fails ? 500 : 200, -1);
    exchange.close();
  }

  private BatchExport start(boolean hasSpool) {
    BatchSettings settings =
        new BatchSettings(
            1_000,
            BATCH,
            TimeUnit.HOURS.toNanos(1), // only full batches are sent without a flush
            TimeUnit.SECONDS.toNanos(30),
            hasSpool ? Optional.of(directory) : Optional.empty(),
            1 << 20);
    String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/v1/traces";
    Target target =
        new Target(
            "otlp",
            url,
            "OTEL_EXPORTER_OTLP_ENDPOINT",
            OtlpExporter.of(OtlpHttpSpanExporter.builder().setEndpoint(url).setRetryPolicy(null)));
    BatchExport export = BatchExport.start(List.of(target), settings, Duration.ofMillis(300));
    provider = SdkTracerProvider.builder().addSpanProcessor(export).build();
    return export;
  }

  private void recordSpan(String name) {
    Tracer tracer = provider.get("test");
    for (int i = 0; i < BATCH; i++) {
      tracer.spanBuilder(name).startSpan().end();
    }
  }

  private static SpanCounts spans(BatchExport export) {
    return export.health().get(0).spans();
  }

  /** A flush skips the delay between attempts. */
  private static void flushUntil(BatchExport export, Runnable assertion) {
    await()
        .atMost(LONG)
        .untilAsserted(
            () -> {
              export.forceFlush().join(60, TimeUnit.SECONDS);
              assertion.run();
            });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailingBatchIsDeferredAndDeliveredLater(boolean hasSpool) {
    BatchExport export = start(hasSpool);
    recordSpan("strange");
    recordSpan("good");
    flushUntil(export, () -> assertThat(accepted).hasSize(BATCH).containsOnly("good"));
    assertThat(spans(export).pending()).isEqualTo(BATCH);

    isMended = true;
    flushUntil(export, () -> assertThat(accepted).hasSize(2 * BATCH));
    assertThat(spans(export).exported()).isEqualTo(2 * BATCH);
    assertThat(spans(export).lost()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void theFailingSpanIsDroppedOnceOnlyItsBatchFails(boolean hasSpool) {
    BatchExport export = start(hasSpool);
    Tracer tracer = provider.get("test");
    tracer.spanBuilder("strange").startSpan().end();
    for (int i = 1; i < BATCH; i++) {
      tracer.spanBuilder("beside it").startSpan().end();
    }
    for (int others = 1; others <= 3; others++) {
      assertThat(spans(export).lost()).isZero();
      recordSpan("good");
      int expected = others * BATCH;
      flushUntil(export, () -> assertThat(accepted).hasSize(expected));
    }

    flushUntil(export, () -> assertThat(spans(export).at(SpanPlace.REFUSED)).isEqualTo(1));
    assertThat(spans(export).exported()).isEqualTo(4 * BATCH - 1);
    assertThat(spans(export).pending()).isZero();
    assertThat(accepted).hasSize(4 * BATCH - 1).doesNotContain("strange");
  }
}
