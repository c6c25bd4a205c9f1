package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Meshspan's components in OpenTelemetry's configuration file. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConfigurationFileTest {
  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  @TempDir Path folder;
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());

  @BeforeEach
  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  @AfterAll
  void stopBackend() {
    backend.close();
  }

  private MeshspanSdk start(String sampler, String processor) throws IOException {
    return start(
        """
        file_format: "1.2"
        resource:
          attributes:
            - {name: service.name, value: from-file}
            - {name: customer.id, value: Ada Lovelace}
        tracer_provider:
          sampler: %s
          processors:
            - %s
        """
            .formatted(sampler, processor));
  }

  private MeshspanSdk start(String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("otel.yaml"), yaml);
    properties.set("otel.config.file", file.toString());
    return MeshspanSdk.builder()
        .serviceName("from-code")
        .atExit(MeshspanSdk.AtExit.NOTHING)
        .start();
  }

  private String otlp() {
    return "{otlp_http: {endpoint: \"http://127.0.0.1:" + backend.otlpHttpPort() + "/v1/traces\"}}";
  }

  private String thrift() {
    return "{jaeger_thrift: {endpoint: \"http://127.0.0.1:"
        + backend.ports().jaegerHttp()
        + "/api/traces\"}}";
  }

  @Test
  void everyVariableHasAnEquivalentInTheFile() throws Exception {
    long before = backend.spansReceived();
    try (MeshspanSdk sdk =
        start(
            "{meshspan_ratio: {ratio: 0, rules: \"raft.*=1\"}}",
            "meshspan: {exporters: ["
                + otlp()
                + ", "
                + thrift()
                + "], redact: [customer.id], schedule_delay: 50, spool_directory: \""
                + folder.resolve("spool")
                + "\"}")) {
      sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
      sdk.meshspan().mesh().routeCalculation("node-1", "node-2").run(span -> {});
      assertThat(sdk.flush(Duration.ofSeconds(30))).isEqualTo(new FlushResult.Complete());
      assertThat(sdk.health()).extracting("exporter").containsExactly("otlp_http", "jaeger_thrift");
      assertThat(sdk.delivered()).isEqualTo(new Delivery.Figures(2, 0));
    }
    assertThat(backend.spansReceived() - before).as("one to each exporter").isEqualTo(2);
    assertThat(folder.resolve("spool")).isDirectory();
    assertThat(new ReceivedTraces(backend).resourceOf("from-file").get("customer.id"))
        .startsWith("hmac:");
  }

  @Test
  void theDocumentedExampleWorks() throws Exception {
    String page =
        Files.readString(Path.of("..", "..", "docs", "reference", "configuration-file.md"));
    String example = page.substring(page.indexOf("```yaml\n") + 8);
    String yaml =
        example
            .substring(0, example.indexOf("```"))
            .replace("localhost:4318", "127.0.0.1:" + backend.otlpHttpPort())
            .replace("localhost:14268", "127.0.0.1:" + backend.ports().jaegerHttp())
            .replace("/var/lib/shop/spans", folder.resolve("spool").toString());
    try (MeshspanSdk sdk = start(yaml)) {
      sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
      assertThat(sdk.flush(Duration.ofSeconds(30))).isEqualTo(new FlushResult.Complete());
      assertThat(sdk.delivered()).isEqualTo(new Delivery.Figures(2, 0));
    }
    assertThat(new ReceivedTraces(backend).services()).contains("shop");
  }

  @Test
  void tailSamplingCanBeConfigured() throws Exception {
    try (MeshspanSdk sdk =
        start(
            "{always_on: }",
            "meshspan: {exporters: [" + otlp() + "], tail_sampling: on, tail_share: 0}")) {
      sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
      sdk.meshspan().mesh().routeCalculation("node-1", "node-2").run(span -> {});
      assertThat(sdk.flush(Duration.ofSeconds(30))).isEqualTo(new FlushResult.Complete());
      assertThat(sdk.delivered().exported()).isEqualTo(1);
      assertThat(sdk.notKept()).isEqualTo(1);
    }
  }

  @Test
  void aFileWithoutOurComponentsIsLeftToOpenTelemetry() throws Exception {
    long before = backend.spansReceived();
    try (MeshspanSdk sdk = start("{always_on: }", "batch: {exporter: " + otlp() + "}")) {
      sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
    }
    assertThat(backend.spansReceived() - before).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"batch: {exporter: %s}", "simple: {exporter: %s}", "meshspan: {exporters: [%s]}"})
  void theSettingsOfRedactionHoldForEveryProcessor(String processor) throws Exception {
    String service = processor.substring(0, processor.indexOf(':')) + "-redacted";
    String yaml =
        """
        file_format: "1.2"
        resource:
          attributes:
            - {name: service.name, value: %s}
            - {name: customer.id, value: user-4711}
        tracer_provider:
          processors:
            - %s
        """
            .formatted(service, processor.formatted(otlp()));
    properties.set(
        "otel.config.file", Files.writeString(folder.resolve("a.yaml"), yaml).toString());
    properties.set("meshspan.redaction.key", "0123456789abcdef");

    try (MeshspanSdk sdk =
        MeshspanSdk.builder()
            .settings(Map.of("meshspan.redact", "customer.id")) // as from a Spring Boot starter
            .atExit(MeshspanSdk.AtExit.NOTHING)
            .start()) {
      sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
    }

    assertThat(new ReceivedTraces(backend).resourceOf(service).get("customer.id"))
        .isEqualTo("hmac:9340945ba4b1d9a3");
  }

  @Test
  void anInvalidSettingOfRedactionTurnsTracingOffAlsoWithAFile() throws Exception {
    properties.set("meshspan.redaction.key", "short");

    try (MeshspanSdk sdk = start("{always_on: }", "batch: {exporter: " + otlp() + "}")) {
      assertThat(sdk.status().state()).isEqualTo(TracingStatus.State.FAILED);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{meshspan_adaptive: {spans_per_second: 0}} | spans_per_second: must be",
        "{meshspan_adaptive: {argument: 5}} | argument is unknown here; use one of [rules,",
        "{dice: } | dice"
      })
  void errorsUseTheNamesOfTheFile(String sampler, String message) throws Exception {
    try (MeshspanSdk sdk = start(sampler, "meshspan: {exporters: [" + otlp() + "]}")) {
      assertThat(sdk.flush(Duration.ofSeconds(1))).isEqualTo(new FlushResult.NotOurs());
    }
    Configuration found = Configuration.ofThisProcess();
    assertThat(found.state()).isEqualTo(Configuration.State.MISTAKEN);
    assertThat(found.reason()).contains(message);
  }

  @Test
  void theConfigurationReportNamesTheFileAndIgnoredSettings() throws Exception {
    start("{always_on: }", "meshspan: {exporters: [" + otlp() + "]}").close();
    properties.set("otel.traces.sampler", "always_off");
    Configuration found = Configuration.ofThisProcess();
    assertThat(found.state()).isEqualTo(Configuration.State.ON);
    assertThat(found.destinations())
        .singleElement()
        .isEqualTo(
            new Configuration.Destination(
                "otlp_http", "http://127.0.0.1:" + backend.otlpHttpPort() + "/v1/traces"));
    assertThat(found.values())
        .singleElement()
        .extracting(Configuration.Value::setting)
        .isEqualTo("OTEL_CONFIG_FILE");
    assertThat(found.doubts())
        .filteredOn(
            doubt ->
                !doubt.matches(
                    "MESHSPAN_(PAUSE_THRESHOLD|NODE_LIFECYCLE).*")) // the build sets them
        .containsExactly(
            "OTEL_TRACES_SAMPLER is ignored unless the file in OTEL_CONFIG_FILE refers to it.");
  }
}
