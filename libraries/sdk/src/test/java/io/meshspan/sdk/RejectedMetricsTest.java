package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.testing.trace.TestSpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that OpenTelemetry's exporters of other signals still log their errors. */
final class RejectedMetricsTest {
  private static final Logger OPENTELEMETRY = Logger.getLogger("io.opentelemetry");

  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final Handler handler = new Lines(log);
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    GlobalOpenTelemetry.resetForTest();
    OPENTELEMETRY.addHandler(handler);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(400, -1);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void closeResources() {
    server.stop(0);
    OPENTELEMETRY.removeHandler(handler);
    GlobalOpenTelemetry.resetForTest();
  }

  @Test
  void rejectedMetricsAreLoggedWithoutRepeatingTheReasonForSpans() {
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    properties.set("otel.metrics.exporter", "otlp");
    try (MeshspanSdk sdk =
            MeshspanSdk.builder().endpoint(url).atExit(MeshspanSdk.AtExit.NOTHING).start();
        SpanExporter theirs =
            OtlpHttpSpanExporter.builder().setEndpoint(url + "/v1/traces").build()) {
      sdk.meshspan().raft().leaderElection(1, "node-1").close();
      theirs
          .export(
              List.of(
                  TestSpanData.builder()
                      .setName("a")
                      .setKind(SpanKind.INTERNAL)
                      .setStartEpochNanos(1)
                      .setEndEpochNanos(2)
                      .setHasEnded(true)
                      .setStatus(StatusData.ok())
                      .build()))
          .join(30, TimeUnit.SECONDS);
    }

    assertThat(log)
        .anyMatch(line -> line.contains("metrics") && line.contains("400"))
        .noneMatch(line -> line.contains("spans"));
  }

  private static final class Lines extends Handler {
    private final List<String> lines;

    private Lines(List<String> lines) {
      this.lines = lines;
    }

    @Override
    public void publish(LogRecord line) {
      lines.add(line.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
