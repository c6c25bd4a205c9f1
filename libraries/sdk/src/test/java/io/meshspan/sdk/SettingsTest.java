package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests properties together with settings in code. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SettingsTest {
  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private long receivedBefore;

  @BeforeEach
  void startBackend() {
    GlobalOpenTelemetry.resetForTest();
    receivedBefore = backend.spansReceived();
  }

  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  @AfterAll
  void stopBackend() {
    backend.close();
  }

  private long received() {
    return backend.spansReceived() - receivedBefore;
  }

  private static MeshspanSdk.Builder builder(String url) {
    return MeshspanSdk.builder()
        .serviceName("from-code")
        .nodeId("node-1")
        .endpoint(url)
        .atExit(MeshspanSdk.AtExit.NOTHING);
  }

  private static FlushResult send(MeshspanSdk sdk) {
    sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
    return sdk.flush(Duration.ofSeconds(30));
  }

  private String jaeger(String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + backend.queryPort() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  @Test
  void aSystemPropertyOverridesTheCode() throws Exception {
    properties.set("otel.service.name", "from-property");
    properties.set("meshspan.node.id", "node-6");
    properties.set(
        "otel.exporter.otlp.traces.endpoint",
        "http://127.0.0.1:" + backend.otlpHttpPort() + "/v1/traces");
    try (MeshspanSdk sdk = builder("http://127.0.0.1:1").start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
    }
    assertThat(jaeger("/api/services")).contains("from-property").doesNotContain("from-code");
    assertThat(jaeger("/api/traces?service=from-property")).contains("node-6");
  }

  @Test
  void serviceAndNodeCanBeSetAsResourceAttributes() throws Exception {
    properties.set(
        "otel.resource.attributes",
        "service.name=from-attributes,mesh.node.id=node-7,service.instance.id=the-first");
    try (MeshspanSdk sdk = builder("http://127.0.0.1:" + backend.otlpHttpPort()).start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
    }
    assertThat(jaeger("/api/services")).contains("from-attributes").doesNotContain("from-code");
    assertThat(jaeger("/api/traces?service=from-attributes"))
        .contains("node-7", "the-first")
        .doesNotContain("\"node-1\",\"type\":\"string\",\"key\":\"mesh.node.id\"");
  }

  @Test
  void anExtensionOnTheClassPathCanCustomizeExporters() throws Exception {
    properties.set(Extension.SETTING, "by an extension");
    try (MeshspanSdk sdk =
        builder("http://127.0.0.1:" + backend.otlpHttpPort()).serviceName("extended").start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
      assertThat(sdk.health().get(0).exporter()).isEqualTo("otlp");
    }
    assertThat(jaeger("/api/traces?service=extended")).contains("by an extension");
  }

  @ParameterizedTest
  @CsvSource({
    "http://127.0.0.1:4317, Grpc",
    "http://127.0.0.1:4317/, Grpc",
    "http://127.0.0.1:4318, Http",
    "http://127.0.0.1:14317, Http"
  })
  void theGrpcPortImpliesTheGrpcProtocol(String url, String protocol) {
    try (MeshspanSdk sdk = builder(url).start()) {
      assertThat(sdk.openTelemetry().toString()).contains("Otlp" + protocol + "SpanExporter");
    }
  }

  @Test
  void anExplicitProtocolIsUsedOnAnyPort() {
    properties.set("otel.exporter.otlp.protocol", "grpc");
    try (MeshspanSdk sdk =
        builder("http://127.0.0.1:" + backend.otlpGrpcPort()).serviceName("over-grpc").start()) {
      assertThat(sdk.openTelemetry().toString()).contains("OtlpGrpcSpanExporter");
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
    }
    assertThat(received()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      ignoreLeadingAndTrailingWhitespace = false,
      value = {
        "otel.sdk.disabled|0",
        "otel.sdk.disabled|no",
        "otel.traces.sampler|''",
        "otel.exporter.otlp.compression| ",
        "otel.exporter.otlp.certificate|''",
        "otel.exporter.otlp.traces.protocol|''",
        "otel.traces.sampler|ALWAYS_ON",
        "otel.traces.exporter|OTLP",
        "otel.exporter.otlp.protocol|http/protobuf ",
        "otel.exporter.otlp.protocol|pigeon",
        "otel.resource.attributes|teams=a,b,c",
        "otel.propagators|tracecontext,baggage,xray",
        "otel.traces.sampler|dice",
        "otel.bsp.schedule.delay|-1",
        "otel.bsp.max.queue.size|0",
        "otel.bsp.max.queue.size|many",
        "otel.span.attribute.count.limit|none",
        "otel.metrics.exporter|carrier_pigeon",
        "meshspan.sampling.rules|raft.leader_election=often",
        "meshspan.spool.max.bytes|lots"
      })
  void anInvalidValueIsIgnored(String name, String value) {
    properties.set(name, value);
    String url = "http://127.0.0.1:" + backend.otlpHttpPort();
    try (MeshspanSdk sdk = builder(url).serviceName("tolerant").start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
    }
    assertThat(received()).isEqualTo(1);
  }

  @Test
  void anInvalidSamplerArgumentIsIgnored() {
    properties.set("otel.traces.sampler", "parentbased_traceidratio");
    properties.set("otel.traces.sampler.arg", "25%");
    String url = "http://127.0.0.1:" + backend.otlpHttpPort();
    try (MeshspanSdk sdk = builder(url).serviceName("tolerant").start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
    }
    assertThat(received()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "otel.exporter.otlp.endpoint, not a url",
    "otel.exporter.otlp.endpoint, traces.example",
    "otel.exporter.otlp.endpoint, //traces.example",
    "otel.exporter.otlp.endpoint, '\"http://localhost:4318\"'",
    "otel.exporter.otlp.traces.endpoint, ftp://localhost/v1/traces"
  })
  void anInvalidEndpointDisablesTracingWithoutAnException(String name, String value) {
    properties.set(name, value);
    try (MeshspanSdk sdk = builder("http://127.0.0.1:" + backend.otlpHttpPort()).start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.NotOurs());
      assertThat(sdk.isTracing()).isFalse();
      assertThat(sdk.status().detail()).containsIgnoringCase(name.replace('.', '_'));
    }
    assertThat(received()).isZero();
  }

  @Test
  void anEndpointWithoutASchemeIsHttp() {
    properties.set("otel.exporter.otlp.endpoint", "127.0.0.1:" + backend.otlpHttpPort());
    try (MeshspanSdk sdk = builder("http://127.0.0.1:1").serviceName("tolerant").start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
    }
    assertThat(received()).isEqualTo(1);
  }

  @Test
  void theProtocolOfSpansDoesNotApplyToMetrics() {
    properties.set("otel.exporter.otlp.traces.endpoint", "http://127.0.0.1:4317");
    properties.set("otel.metrics.exporter", "otlp");
    properties.set("otel.exporter.otlp.metrics.endpoint", "http://127.0.0.1:1/otlp/v1/metrics");
    try (MeshspanSdk sdk = builder("http://127.0.0.1:1").start()) {
      assertThat(sdk.openTelemetry().toString())
          .contains("OtlpGrpcSpanExporter", "OtlpHttpMetricExporter");
    }
  }

  @Test
  void jaegerClientSettingsApplyWhereNoNewerSettingIsSet() throws Exception {
    properties.set(
        "jaeger.endpoint", "http://127.0.0.1:" + backend.ports().jaegerHttp() + "/api/traces");
    properties.set("jaeger.service.name", "of-old");
    properties.set("jaeger.sampler.type", "const");
    properties.set("jaeger.sampler.param", "1");
    try (MeshspanSdk sdk = builder("http://127.0.0.1:1").start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
      assertThat(sdk.health().get(0).exporter()).isEqualTo("jaeger-thrift");
    }
    assertThat(jaeger("/api/services")).contains("of-old").doesNotContain("from-code");
  }

  @ParameterizedTest
  @CsvSource({
    "jaeger.agent.host, tracing.example, jaeger-agent",
    "jaeger.agent.port, 16831, jaeger-agent",
    "jaeger.agent.port, tcp://10.0.0.1:6831, otlp", // as set by Kubernetes for a service
    "jaeger.sampler.type, remote, otlp"
  })
  void theEndpointOfAnOlderSettingIsUsedIfItIsValid(String name, String value, String exporter) {
    properties.set(name, value);
    try (MeshspanSdk sdk = builder("http://127.0.0.1:" + backend.otlpHttpPort()).start()) {
      assertThat(sdk.health().get(0).exporter()).isEqualTo(exporter);
    }
  }

  @Test
  void aSettingOverridesItsPredecessor() {
    properties.set("jaeger.endpoint", "http://127.0.0.1:1/api/traces");
    properties.set("jaeger.sampler.type", "const");
    properties.set("jaeger.sampler.param", "0");
    properties.set("otel.exporter.otlp.endpoint", "http://127.0.0.1:" + backend.otlpHttpPort());
    properties.set("otel.traces.sampler", "always_on");
    try (MeshspanSdk sdk = builder("http://127.0.0.1:1").serviceName("newer").start()) {
      assertThat(send(sdk)).isEqualTo(new FlushResult.Complete());
    }
    assertThat(received()).isEqualTo(1);
  }

  @Test
  void anOlderSettingThatDisabledTracingStillDoes() {
    properties.set("otel.enabled", "false");
    try (MeshspanSdk sdk = builder("http://127.0.0.1:" + backend.otlpHttpPort()).start()) {
      send(sdk);
    }
    assertThat(received()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"meshspan, io.meshspan.sdk.engine", "opentelemetry, io.opentelemetry.sdk.trace"})
  void theSpanEngineCanBeSelected(String engine, String itsPackage) {
    properties.set("meshspan.span.engine", engine);
    String url = "http://127.0.0.1:" + backend.otlpHttpPort();
    try (MeshspanSdk sdk = builder(url).serviceName("of-engine").start()) {
      sdk.meshspan()
          .raft()
          .leaderElection(1, "node-1")
          .run(span -> assertThat(span.span().getClass().getPackageName()).isEqualTo(itsPackage));
      assertThat(sdk.flush(Duration.ofSeconds(30))).isEqualTo(new FlushResult.Complete());
    }
    assertThat(received()).isEqualTo(1);
  }
}
