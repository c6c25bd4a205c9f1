package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.sdk.export.SpanPlace;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a successful response that rejects some spans. */
final class PartialSuccessTest {
  @BeforeEach
  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http/protobuf", "grpc"})
  void rejectedSpansAreCountedAsLostAndLogged(String protocol) {
    System.setProperty("otel.exporter.otlp.protocol", protocol);
    try (Backend backend = Backend.start(BackendConfig.onFreePorts());
        MeshspanSdk sdk =
            MeshspanSdk.builder()
                .endpoint(
                    "http://127.0.0.1:"
                        + (protocol.equals("grpc")
                            ? backend.otlpGrpcPort()
                            : backend.otlpHttpPort()))
                .atExit(MeshspanSdk.AtExit.NOTHING)
                .start()) {
      for (int term = 1; term <= 5; term++) {
        var election = sdk.meshspan().raft().leaderElection(term, "node-1");
        if (term == 3) { // a time after 2262, which OTLP can represent
          election.span().addEvent("late", Attributes.empty(), -1, TimeUnit.NANOSECONDS);
        }
        election.close();
      }

      FlushResult result = sdk.flush(Duration.ofSeconds(30));

      assertThat(result)
          .isInstanceOfSatisfying(
              FlushResult.Lost.class,
              lost -> {
                assertThat(lost.spans()).isEqualTo(1);
                assertThat(lost.reason()).contains("rejected 1 of the spans").contains("2262");
              });
      assertThat(sdk.delivered()).isEqualTo(new Delivery.Figures(4, 1));
      assertThat(sdk.health().get(0).spans().at(SpanPlace.REFUSED)).isEqualTo(1);
      assertThat(backend.spansReceived()).isEqualTo(4);
    } finally {
      System.clearProperty("otel.exporter.otlp.protocol");
    }
  }
}
