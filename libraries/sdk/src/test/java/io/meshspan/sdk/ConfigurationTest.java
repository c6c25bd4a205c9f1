package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfigurationTest {
  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();

  @BeforeEach
  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  private static Map<String, Configuration.Value> byName(Configuration configuration) {
    return configuration.values().stream()
        .collect(Collectors.toMap(Configuration.Value::setting, Function.identity()));
  }

  @Test
  void reportsValuesWithTheirOrigin() {
    properties.set("otel.exporter.otlp.endpoint", "http://127.0.0.1:4317");
    properties.set("meshspan.sampling.rules", "raft.*=1");
    properties.set("jaeger.service.name", "of-old");

    Configuration found = Configuration.ofThisProcess();

    assertThat(found.state()).isEqualTo(Configuration.State.ON);
    assertThat(found.destinations())
        .containsExactly(new Configuration.Destination("otlp", "http://127.0.0.1:4317"));
    Map<String, Configuration.Value> values = byName(found);
    assertThat(values.get("OTEL_EXPORTER_OTLP_ENDPOINT").origin()).isEqualTo("system property");
    assertThat(values.get("OTEL_EXPORTER_OTLP_PROTOCOL"))
        .extracting(Configuration.Value::value, Configuration.Value::origin)
        .containsExactly("grpc", "the port");
    assertThat(values.get("OTEL_TRACES_SAMPLER"))
        .extracting(Configuration.Value::value, Configuration.Value::origin)
        .containsExactly("meshspan_ratio", "MESHSPAN_SAMPLING_RULES");
    assertThat(values.get("OTEL_SERVICE_NAME"))
        .extracting(Configuration.Value::value, Configuration.Value::origin)
        .containsExactly("of-old", "JAEGER_SERVICE_NAME");
    assertThat(values.get("OTEL_BSP_MAX_QUEUE_SIZE"))
        .extracting(Configuration.Value::value, Configuration.Value::isStandard)
        .containsExactly("16384", true);
    assertThat(values).doesNotContainKeys("MESHSPAN_TAIL_SHARE", "OTEL_EXPORTER_JAEGER_ENDPOINT");
  }

  @Test
  void aCurrentNameOverridesAFormerOneFromAnySource() {
    properties.set("otel.resource.attributes", "service.name=shop");
    properties.set("jaeger.service.name", "of-old");
    properties.set("jaeger.sampler.type", "const");
    properties.set("meshspan.sampling.rules", "raft.*=1");

    Map<String, Configuration.Value> values = byName(Configuration.ofThisProcess());

    assertThat(values).doesNotContainKey("OTEL_SERVICE_NAME");
    assertThat(values.get("OTEL_TRACES_SAMPLER").value()).isEqualTo("meshspan_ratio");
  }

  @Test
  void rulesWithoutEffectAreReported() {
    properties.set("otel.traces.sampler", "parentbased_traceidratio");
    properties.set("meshspan.sampling.rules", "raft.*=1");

    assertThat(Configuration.ofThisProcess().doubts())
        .anyMatch(remark -> remark.contains("MESHSPAN_SAMPLING_RULES has no effect"));
  }

  @Test
  void secretsAreMasked() {
    properties.set("otel.exporter.otlp.headers", "Authorization=Bearer%20Hunter2");
    properties.set("otel.exporter.otlp.traces.headers", "Authorization=Bearer%20Hunter2");
    properties.set("otel.exporter.otlp.endpoint", "http://somebody:Hunter2@127.0.0.1:4318");
    properties.set("meshspan.redaction.key", "Hunter2Hunter2Hunter2");
    Configuration found = Configuration.ofThisProcess();
    assertThat(byName(found)).containsKeys("OTEL_EXPORTER_OTLP_HEADERS", "MESHSPAN_REDACTION_KEY");
    assertThat(found.toString()).doesNotContain("Hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "otel.exporter.otlp.endpoint, not a url, not a url",
    "otel.exporter.otlp.endpoint, traces.example, traces.example",
    "jaeger.endpoint, //jaeger/api/traces, without _ in the host",
    "jaeger.endpoint, http://jaeger_collector:14268/api/traces, without _ in the host"
  })
  void errorsAreThoseThatTheSdkLogs(String name, String value, String message) {
    properties.set("meshspan.tail.sampling", "on");
    properties.set(name, value);
    Configuration found = Configuration.ofThisProcess();
    assertThat(found.state()).isEqualTo(Configuration.State.MISTAKEN);
    assertThat(found.reason()).contains(message);
  }

  @ParameterizedTest
  @CsvSource({
    "otel.traces.sampler, dice, dice",
    "otel.traces.exporter, carrier_pigeon, otlp is used",
    "meshspan.tail.keep, a*b, MESHSPAN_TAIL_KEEP",
    "meshspan.span.engine, steam, meshspan is used",
    "otel.bsp.schedule.delay, soon, 500ms is used",
    "otel.propagators, 'b3,tracecontext', b3"
  })
  void ignoredSettingsAreReported(String name, String value, String message) {
    properties.set("meshspan.tail.sampling", "on");
    properties.set(name, value);
    Configuration found = Configuration.ofThisProcess();
    assertThat(found.state()).isEqualTo(Configuration.State.ON);
    assertThat(found.doubts())
        .singleElement()
        .asString()
        .contains(message)
        .containsAnyOf("ignored", "left out");
  }

  @ParameterizedTest
  @CsvSource({"otel.sdk.disabled, true", "otel.enabled, false", "otel.traces.exporter, none"})
  void disabledTracingIsNoError(String name, String value) {
    properties.set(name, value);
    Configuration found = Configuration.ofThisProcess();
    assertThat(found.state()).isEqualTo(Configuration.State.OFF);
    assertThat(found.reason()).contains("OTEL_");
  }

  @Test
  void readingTheConfigurationSendsNoSpooledSpans(@TempDir Path spool) {
    properties.set("meshspan.spool.directory", spool.toString());
    properties.set("otel.exporter.otlp.endpoint", "http://127.0.0.1:1");
    try (MeshspanSdk sdk =
        MeshspanSdk.builder()
            .atExit(MeshspanSdk.AtExit.NOTHING)
            .shutdownLimit(Duration.ofMillis(1))
            .start()) {
      sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
    }
    GlobalOpenTelemetry.resetForTest();

    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      properties.set("otel.exporter.otlp.endpoint", "http://127.0.0.1:" + backend.otlpHttpPort());
      assertThat(Configuration.ofThisProcess().state()).isEqualTo(Configuration.State.ON);
      assertThat(backend.spansReceived()).isZero();

      try (MeshspanSdk next = MeshspanSdk.builder().atExit(MeshspanSdk.AtExit.NOTHING).start()) {
        assertThat(next.flush(Duration.ofSeconds(30))).isEqualTo(new FlushResult.Complete());
      }
      assertThat(backend.spansReceived()).as("it was there to be sent").isEqualTo(1);
    }
  }
}
