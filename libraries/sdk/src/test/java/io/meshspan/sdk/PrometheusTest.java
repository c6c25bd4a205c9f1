package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.FreePorts;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the metrics that Prometheus scrapes. */
final class PrometheusTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Pattern EXEMPLAR = Pattern.compile(" # \\{[^}]*trace_id=\"([0-9a-f]{32})\"");
  private static final int ELECTIONS = 40;

  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  private int port;

  @BeforeEach
  void enableMetrics() throws Exception {
    GlobalOpenTelemetry.resetForTest();
    port = FreePorts.one();
    properties.set("otel.metrics.exporter", "prometheus");
    properties.set("otel.exporter.prometheus.host", "127.0.0.1");
    properties.set("otel.exporter.prometheus.port", Integer.toString(port));
  }

  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  private static MeshspanSdk sdk(String endpoint) {
    return MeshspanSdk.builder()
        .serviceName("measured")
        .endpoint(endpoint)
        .shutdownLimit(Duration.ofSeconds(1))
        .atExit(MeshspanSdk.AtExit.NOTHING)
        .start();
  }

  private static void elect(MeshspanSdk sdk) {
    for (int term = 1; term <= ELECTIONS; term++) {
      sdk.meshspan()
          .raft()
          .leaderElection(term, "node-1")
          .run(election -> election.votesReceived(3).outcome(ElectionOutcome.WON));
    }
  }

  /** Sends a request like Prometheus. */
  private String scrape() throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
            .header("Accept", "application/openmetrics-text;version=1.0.0")
            .build();
    HttpResponse<String> answer =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("Content-Type").orElse(""))
        .startsWith("application/openmetrics-text");
    return answer.body();
  }

  /** The value of the only series with this name and these labels. */
  private static double value(String metrics, String name, String... labels) {
    List<String> series =
        metrics
            .lines()
            .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
            .filter(line -> List.of(labels).stream().allMatch(line::contains))
            .toList();
    assertThat(series).as("%s of %s", name, metrics).hasSize(1);
    return Double.parseDouble(series.get(0).replaceFirst(" # .*", "").replaceFirst(".* ", ""));
  }

  @Test
  void exemplarsReferToSampledTraces() throws Exception {
    properties.set("otel.traces.sampler", "meshspan_ratio");
    properties.set("otel.traces.sampler.arg", "0.5");
    try (Backend backend = Backend.start(BackendConfig.onFreePorts());
        MeshspanSdk sdk = sdk("http://127.0.0.1:" + backend.otlpHttpPort())) {
      elect(sdk);
      assertThat(sdk.flush(LONG).isComplete()).isTrue();

      String metrics = scrape();

      String operation = "meshspan_operation=\"raft.leader_election\"";
      assertThat(value(metrics, "meshspan_operation_duration_seconds_count", operation))
          .as("sampled or not")
          .isEqualTo(ELECTIONS);
      assertThat(value(metrics, "raft_elections_total", "meshspan_outcome=\"won\""))
          .isEqualTo(ELECTIONS);
      List<String> exemplars =
          EXEMPLAR.matcher(metrics).results().map((MatchResult found) -> found.group(1)).toList();
      assertThat(exemplars).isNotEmpty();
      ReceivedTraces received = new ReceivedTraces(backend);
      for (String trace : exemplars) {
        assertThat(received.trace(trace)).as("trace %s", trace).isPresent();
      }
      assertThat(value(metrics, "otel_sdk_exporter_span_exported_total", "{otel_component_name"))
          .isEqualTo((double) sdk.delivered().exported())
          .isBetween(1.0, ELECTIONS - 1.0);
    }
  }

  @Test
  void openSpansAreCountedOnceWithOpenTelemetrysOwnMetrics() throws Exception {
    properties.set("otel.experimental.sdk.telemetry.version", "latest");
    try (MeshspanSdk sdk = sdk("http://127.0.0.1:" + FreePorts.one());
        var open = sdk.meshspan().raft().leaderElection(99, "node-1")) {
      open.votesReceived(0);
      assertThat(value(scrape(), "otel_sdk_span_live")).isEqualTo(1);
    }
  }

  @Test
  void metricsShowHowManySpansAreInEachStage() throws Exception {
    properties.set("otel.bsp.max.queue.size", "16");
    try (MeshspanSdk sdk = sdk("http://127.0.0.1:" + FreePorts.one());
        var open = sdk.meshspan().raft().leaderElection(99, "node-1")) {
      elect(sdk);

      String metrics = scrape();

      assertThat(value(metrics, "otel_sdk_span_live")).isEqualTo(1);
      double waiting = value(metrics, "otel_sdk_processor_span_queue_size");
      double dropped = value(metrics, "meshspan_exporter_span_dropped_total", "\"queue_full\"");
      assertThat(waiting).isPositive();
      assertThat(dropped).isPositive();
      assertThat(waiting + dropped).isEqualTo(ELECTIONS);
      assertThat(value(metrics, "meshspan_exporter_span_spooled")).isZero();
      open.votesReceived(0);
    }
  }
}
