package io.meshspan.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.MessageLimit;
import io.meshspan.sdk.FlushResult;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.trace.Tracer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The SDK and a backend together. */
final class ExporterStatusTest {
  @ParameterizedTest
  @ValueSource(strings = {"grpc", "http/protobuf"})
  @Tag("slow")
  void theBackendKnowsWhatAnApplicationHasLost(String protocol) throws IOException {
    MessageLimit limit =
        CommandLine.populateCommand(new ReceiveOptions(1L << 30), "--max-message-size=1m").limit();
    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withMessageLimit(limit));
        MeshspanSdk sdk =
            MeshspanSdk.builder()
                .serviceName("shop")
                .endpoint("http://127.0.0.1:" + backend.otlpHttpPort())
                .settings(
                    Map.of(
                        "OTEL_EXPORTER_OTLP_PROTOCOL",
                        protocol,
                        "OTEL_EXPORTER_OTLP_COMPRESSION",
                        "none"))
                .asGlobal(false)
                .atExit(MeshspanSdk.AtExit.NOTHING)
                .start()) {
      Tracer tracer = sdk.openTelemetry().getTracer("test");
      tracer.spanBuilder("large").setAttribute("text", "x".repeat(1_100_000)).startSpan().end();
      assertThat(sdk.flush(Duration.ofSeconds(30))).isInstanceOf(FlushResult.Lost.class);
      tracer.spanBuilder("small").startSpan().end();
      assertThat(sdk.flush(Duration.ofSeconds(30))).isEqualTo(new FlushResult.Complete());

      URI status = URI.create("http://127.0.0.1:" + backend.queryPort() + "/api/meshspan/status");
      JsonNode exporters;
      try (InputStream in = status.toURL().openStream()) {
        exporters = new ObjectMapper().readTree(in).path("exporters");
      }

      assertThat(exporters.findValuesAsText("service")).containsExactly("shop");
      assertThat(exporters.at("/0/spansPending").asInt(-1)).isZero();
      assertThat(exporters.at("/0/spansLost")).extracting(JsonNode::asInt).containsExactly(1);
    }
  }
}
