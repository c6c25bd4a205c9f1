package io.meshspan.cli.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.MessageLimit;
import io.meshspan.sdk.FlushResult;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.trace.Tracer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class ReceiveOptionsTest {
  @Test
  void theLaunchersHeapAllows64MiB() {
    ReceiveOptions options = parse(989); // -Xmx1g with the serial collector
    assertThat(options.limit().bytes()).isEqualTo(64 << 20);
    assertThat(options.notice()).isEmpty();
  }

  @Test
  void aSmallHeapLowersTheDefaultAndSaysSo() {
    assertThat(parse(256).limit().bytes()).isEqualTo(17 << 20);
    assertThat(parse(256).notice())
        .contains(
            "The heap limits a message to 17 MiB; for 64 MiB, set JAVA_TOOL_OPTIONS=-Xmx1024m");
  }

  @Test
  void aSizeBeyondTheHeapIsAnError() {
    assertThatThrownBy(parse(1024, "--max-message-size=128m")::limit)
        .hasMessageContaining("-Xmx2048m");
    assertThat(parse(2048, "--max-message-size=128m").limit().bytes()).isEqualTo(128 << 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0m", "64", "2g"})
  void anInvalidSizeNamesTheRange(String size) {
    assertThatThrownBy(() -> parse(1024, "--max-message-size", size))
        .hasMessageContaining("from 1m to 1g");
  }

  @Test
  void theSdkSplitsBatchesBeyondTheLimit() {
    MessageLimit limit = parse(1024, "--max-message-size=1m").limit();
    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withMessageLimit(limit))) {
      for (String protocol : List.of("grpc", "http/protobuf")) {
        for (String compression : List.of("none", "gzip")) {
          assertThat(sendFourLargeSpans(backend, protocol, compression))
              .as("%s, %s", protocol, compression)
              .isEqualTo(new FlushResult.Complete());
        }
      }
      assertThat(backend.spansReceived()).isEqualTo(16);
    }
  }

  private static FlushResult sendFourLargeSpans(
      Backend backend, String protocol, String compression) {
    try (MeshspanSdk sdk =
        MeshspanSdk.builder()
            .serviceName("sender")
            .endpoint("http://127.0.0.1:" + backend.otlpHttpPort())
            .settings(
                Map.of(
                    "OTEL_EXPORTER_OTLP_PROTOCOL",
                    protocol,
                    "OTEL_EXPORTER_OTLP_COMPRESSION",
                    compression))
            .asGlobal(false)
            .atExit(MeshspanSdk.AtExit.NOTHING)
            .start()) {
      Tracer tracer = sdk.openTelemetry().getTracer("test");
      for (int i = 0; i < 4; i++) {
        tracer.spanBuilder("large").setAttribute("text", "x".repeat(400_000)).startSpan().end();
      }
      return sdk.flush(Duration.ofSeconds(30));
    }
  }

  private static ReceiveOptions parse(long heapMebibytes, String... arguments) {
    return CommandLine.populateCommand(new ReceiveOptions(heapMebibytes << 20), arguments);
  }
}
