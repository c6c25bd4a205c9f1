package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.api.FreePorts;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.sdk.export.ExporterHealth;
import io.meshspan.sdk.export.SpanPlace;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Exports the same spans over OTLP and both Jaeger protocols, each to a backend of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SeveralExportersTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  private final Backend overOtlp = Backend.start(BackendConfig.onFreePorts());
  private final Backend overHttp = Backend.start(BackendConfig.onFreePorts());
  private final Backend overUdp = Backend.start(BackendConfig.onFreePorts());

  @BeforeEach
  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  @AfterAll
  void stopBackends() {
    overOtlp.close();
    overHttp.close();
    overUdp.close();
  }

  private MeshspanSdk start() {
    return start(overUdp.ports().jaegerUdp());
  }

  private MeshspanSdk start(int agentPort) {
    properties.set("otel.traces.exporter", "otlp,jaeger-thrift,jaeger-agent");
    properties.set(
        "otel.exporter.jaeger.endpoint",
        "http://127.0.0.1:" + overHttp.ports().jaegerHttp() + "/api/traces");
    properties.set("otel.exporter.jaeger.agent.host", "127.0.0.1");
    properties.set("otel.exporter.jaeger.agent.port", Integer.toString(agentPort));
    return MeshspanSdk.builder()
        .serviceName("several")
        .endpoint("http://127.0.0.1:" + overOtlp.otlpHttpPort())
        .shutdownLimit(Duration.ofMillis(500))
        .atExit(MeshspanSdk.AtExit.NOTHING)
        .start();
  }

  private static ExporterHealth health(MeshspanSdk sdk, String exporter) {
    return sdk.health().stream()
        .filter(each -> each.exporter().equals(exporter))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aFullSpanIsEqualOverEveryProtocol() {
    String trace;
    try (MeshspanSdk sdk = start()) {
      trace = sayEverything(sdk.openTelemetry().getTracer("a.library", "1.2"));
      assertThat(sdk.flush(LONG)).isEqualTo(new FlushResult.Complete());
    }

    List<String> expected = described(overOtlp, trace);
    assertThat(expected).anyMatch(line -> line.contains("otel.status_description"));
    assertThat(expected).anyMatch(line -> line.contains("FOLLOWS_FROM"));
    assertThat(described(overHttp, trace)).isEqualTo(expected);
    assertThat(described(overUdp, trace)).isEqualTo(expected);
  }

  /** Returns the trace ID. */
  private static String sayEverything(Tracer tracer) {
    SpanContext other =
        SpanContext.create(
            "0af7651916cd43dd8448eb211c80319c",
            "b7ad6b7169203331",
            TraceFlags.getSampled(),
            TraceState.getDefault());
    Span root = tracer.spanBuilder("root").setSpanKind(SpanKind.SERVER).startSpan();
    Span child =
        tracer
            .spanBuilder("child ünï 🕸")
            .setParent(Context.root().with(root))
            .setSpanKind(SpanKind.CLIENT)
            .addLink(other)
            .setAttribute("text", "a \"b\" ü")
            .setAttribute("whole", 1L << 60)
            .setAttribute("negative", -7)
            .setAttribute("real", -0.25)
            .setAttribute("true", true)
            .setAttribute("false", false)
            .setAttribute(AttributeKey.stringArrayKey("texts"), List.of("a", "b\""))
            .setAttribute(AttributeKey.longArrayKey("wholes"), List.of(1L, -2L))
            .setAttribute(AttributeKey.doubleArrayKey("reals"), List.of(0.5, -2.25))
            .setAttribute(AttributeKey.booleanArrayKey("truths"), List.of(true, false))
            .setAttribute(AttributeKey.valueKey("bytes"), Value.of(new byte[] {0, 1, -1}))
            .startSpan();
    child.addEvent("voted", Attributes.of(AttributeKey.stringKey("peer"), "node-2"));
    child.addEvent("unnamed");
    child.setStatus(StatusCode.ERROR, "lost");
    child.end();
    root.setStatus(StatusCode.OK);
    root.end();
    return root.getSpanContext().getTraceId();
  }

  /** The content of a trace in Jaeger's format, one line for each part, sorted. */
  private static List<String> described(Backend backend, String trace) {
    ReceivedTraces received = new ReceivedTraces(backend);
    JsonNode found =
        await()
            .atMost(LONG)
            .until(
                () -> received.trace(trace).filter(each -> each.path("spans").size() == 2),
                Optional::isPresent)
            .orElseThrow();
    List<String> lines = new ArrayList<>();
    for (JsonNode span : found.path("spans")) {
      String name = span.path("operationName").asText();
      lines.add(name + " " + span.path("spanID") + span.path("startTime") + span.path("duration"));
      lines.add(name + " " + sorted(span.path("references"), JsonNode::toString));
      lines.add(name + " " + sorted(span.path("tags"), JsonNode::toString));
      lines.add(
          name
              + " "
              + sorted(
                  span.path("logs"),
                  log -> log.path("timestamp") + sorted(log.path("fields"), JsonNode::toString)));
    }
    lines.add(sorted(found.path("processes").path("p1").path("tags"), JsonNode::toString));
    return lines.stream().sorted().toList();
  }

  private static String sorted(JsonNode list, Function<JsonNode, String> line) {
    return StreamSupport.stream(list.spliterator(), false)
        .map(line)
        .sorted()
        .collect(Collectors.joining("\n", "[", "]"));
  }

  @Test
  void spansAreSplitIntoPacketsAndTooLargeOnesCounted() {
    long before = overUdp.spansReceived();
    try (MeshspanSdk sdk = start()) {
      Tracer tracer = sdk.openTelemetry().getTracer("test");
      for (int i = 0; i < 1_000; i++) { // about 350 KB
        tracer.spanBuilder("some").startSpan().setAttribute("text", "x".repeat(300)).end();
      }
      tracer.spanBuilder("huge").startSpan().setAttribute("text", "x".repeat(70_000)).end();

      assertThat(sdk.flush(LONG))
          .isInstanceOfSatisfying(
              FlushResult.Lost.class, lost -> assertThat(lost.spans()).isEqualTo(1));
      ExporterHealth agent = health(sdk, "jaeger-agent");
      assertThat(agent.byName().get("huge").at(SpanPlace.TOO_LARGE)).isEqualTo(1);
      assertThat(agent.byName().get("some").exported()).isEqualTo(1_000);
      assertThat(health(sdk, "jaeger-thrift").spans().exported()).isEqualTo(1_001);
      await().atMost(LONG).until(() -> overUdp.spansReceived() - before == 1_000);
    }
  }

  @Test
  void anUnreachableBackendDelaysOnlyItsOwnExporter() throws Exception {
    try (MeshspanSdk sdk = start(FreePorts.one())) {
      sdk.openTelemetry().getTracer("test").spanBuilder("some").startSpan().end();

      assertThat(sdk.flush(LONG))
          .isInstanceOfSatisfying(
              FlushResult.Waiting.class, waiting -> assertThat(waiting.spans()).isEqualTo(1));
      assertThat(health(sdk, "jaeger-agent").spans().pending()).isEqualTo(1);
      assertThat(health(sdk, "jaeger-thrift").spans().exported()).isEqualTo(1);
      assertThat(health(sdk, "otlp").spans().exported()).isEqualTo(1);
    }
  }
}
