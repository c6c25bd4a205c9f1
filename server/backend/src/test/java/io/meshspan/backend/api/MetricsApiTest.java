package io.meshspan.backend.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.SentSpans;
import io.meshspan.store.memory.StoreLimits;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The metrics endpoint, read by the grammar of its formats. */
final class MetricsApiTest {
  private static final String OPEN_METRICS = "application/openmetrics-text";

  private final Backend backend =
      Backend.start(
          BackendConfig.onFreePorts().withStoreLimits(new StoreLimits(3, 3, Long.MAX_VALUE)));
  private final Client client = new Client(backend);

  @AfterEach
  void end() {
    backend.close();
  }

  private HttpResponse<String> scrape(String accept) {
    return client.send(
        HttpRequest.newBuilder(
                URI.create("http://localhost:" + backend.ports().metrics() + "/metrics"))
            .header("Accept", accept)
            .build());
  }

  private Exposition metrics() {
    return new Exposition(scrape("text/plain").body());
  }

  private void send(String service, Span.Builder... spans) {
    byte[] message = SentSpans.of(service, spans).toByteArray();
    assertThat(client.post(message, "Content-Type", "application/x-protobuf").statusCode())
        .isEqualTo(200);
  }

  @Test
  void spanMetricsHaveTheNamesOfJaegerAndGrafana() {
    Span.Builder span = SentSpans.span(1, "raft.commit").setKind(SpanKind.SPAN_KIND_SERVER);
    send("node-1", span);
    send("node-1", span);

    Exposition metrics = metrics();
    String[] jaeger = {
      "service_name", "node-1",
      "span_name", "raft.commit",
      "span_kind", "SPAN_KIND_SERVER",
      "status_code", "STATUS_CODE_UNSET"
    };
    assertThat(metrics.value("traces_span_metrics_calls_total", jaeger)).isEqualTo(1);
    assertThat(metrics.value("traces_span_metrics_duration_milliseconds_sum", jaeger))
        .isEqualTo(1.5);
    assertThat(metrics.bounds("traces_span_metrics_duration_milliseconds"))
        .containsExactly(
            "2.0 4.0 6.0 8.0 10.0 50.0 100.0 200.0 400.0 800.0 1000.0 1400.0 2000.0 5000.0 10000.0"
                .concat(" 15000.0 +Inf")
                .split(" "));

    String[] grafana = jaeger.clone();
    grafana[0] = "service";
    assertThat(metrics.value("traces_spanmetrics_calls_total", grafana)).isEqualTo(1);
    assertThat(metrics.value("traces_spanmetrics_latency_sum", grafana)).isEqualTo(0.0015);
    assertThat(metrics.bounds("traces_spanmetrics_latency"))
        .containsExactly(
            "0.002 0.004 0.008 0.016 0.032 0.064 0.128 0.256 0.512 1.024 2.048 4.096 8.192 16.384"
                .concat(" +Inf")
                .split(" "));
    String[] call = {"client", "user", "server", "node-1", "connection_type", "virtual_node"};
    assertThat(metrics.value("traces_service_graph_request_total", call)).isEqualTo(1);
    assertThat(metrics.bounds("traces_service_graph_request_server_seconds"))
        .containsExactly("0.1", "0.2", "0.4", "0.8", "1.6", "3.2", "6.4", "12.8", "+Inf");
  }

  @Test
  void droppedSpansStayInTheCounters() {
    for (int id = 1; id <= 5; id++) {
      send("node-1", SentSpans.span(id, "tick").setTraceId(SentSpans.bytes(1, id)));
    }
    Exposition metrics = metrics();
    assertThat(metrics.value("meshspan_store_spans")).isEqualTo(3);
    assertThat(metrics.value("meshspan_store_dropped_spans_total")).isEqualTo(2);
    assertThat(metrics.value("meshspan_receiver_spans_total", "protocol", "otlp_http"))
        .isEqualTo(5);
    assertThat(
            metrics.value(
                "traces_spanmetrics_calls_total",
                "service",
                "node-1",
                "span_name",
                "tick",
                "span_kind",
                "SPAN_KIND_UNSPECIFIED",
                "status_code",
                "STATUS_CODE_UNSET"))
        .isEqualTo(5);
  }

  @Test
  void rejectedSpansAreCountedByProtocolAndReason() {
    send("node-1", SentSpans.span(1, "own").setParentSpanId(SentSpans.bytes(1)));
    client.post(new byte[] {1, 2, 3}, "Content-Type", "application/x-protobuf");
    Exposition metrics = metrics();
    assertThat(
            metrics.value(
                "meshspan_receiver_refused_spans_total",
                "protocol",
                "otlp_http",
                "reason",
                "own_parent"))
        .isEqualTo(1);
    assertThat(
            metrics.value(
                "meshspan_receiver_refused_messages_total",
                "protocol",
                "otlp_http",
                "reason",
                "malformed"))
        .isEqualTo(1);
  }

  @Test
  void exemplarsReferToStoredTraces() {
    send("node \"1\"\n\\", SentSpans.span(1, "raft.commit"));
    String trace =
        new Exposition(scrape(OPEN_METRICS).body())
            .sample(
                "traces_span_metrics_duration_milliseconds_bucket",
                "service_name",
                "node \\\"1\\\"\\n\\\\",
                "span_name",
                "raft.commit",
                "span_kind",
                "SPAN_KIND_UNSPECIFIED",
                "status_code",
                "STATUS_CODE_UNSET",
                "le",
                "2.0")
            .exemplar()
            .get("trace_id");
    assertThat(client.get("/api/traces/" + trace).statusCode()).isEqualTo(200);
  }

  @Test
  void queriesAreMeasuredByRoute() {
    client.get("/api/traces/" + SentSpans.TRACE);
    await()
        .untilAsserted(
            () ->
                assertThat(
                        metrics()
                            .value(
                                "meshspan_query_duration_seconds_count",
                                "port",
                                "query",
                                "path",
                                "/api/traces/:id",
                                "outcome",
                                "refused"))
                    .isEqualTo(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Prometheus 2.42, then 3
          application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1 | application/openmetrics-text; version=1.0.0; charset=utf-8
          application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.6,text/plain;version=0.0.4;q=0.3,*/*;q=0.2 | application/openmetrics-text; version=1.0.0; charset=utf-8
          text/plain;q=0.9,application/openmetrics-text;q=0.1 | text/plain; version=0.0.4; charset=utf-8
          text/html,*/*;q=0.8 | text/plain; version=0.0.4; charset=utf-8
          nonsense | text/plain; version=0.0.4; charset=utf-8
          """)
  void theFormatIsTheOneThatIsWantedMost(String accept, String type) {
    HttpResponse<String> response = scrape(accept);
    assertThat(response.headers().firstValue("Content-Type")).contains(type);
    assertThat(response.body().endsWith("# EOF\n")).isEqualTo(type.startsWith(OPEN_METRICS));
  }

  @Test
  void metricsAreCompressedOnRequest() throws Exception {
    HttpResponse<byte[]> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(
                        URI.create("http://localhost:" + backend.ports().metrics() + "/metrics"))
                    .header("Accept-Encoding", "gzip")
                    .build(),
                BodyHandlers.ofByteArray());
    assertThat(response.headers().firstValue("Content-Encoding")).contains("gzip");
    assertThat(unzipped(response.body())).contains("meshspan_store_spans 0");
  }

  private static String unzipped(byte[] body) {
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
