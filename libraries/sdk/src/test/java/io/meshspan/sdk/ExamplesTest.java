package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.examples.FirstSpans;
import io.meshspan.examples.TypedElection;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the documentation's programs with a backend. */
final class ExamplesTest {
  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final ReceivedTraces received = new ReceivedTraces(backend);

  @BeforeEach
  void useBackend() {
    GlobalOpenTelemetry.resetForTest();
    properties.set("otel.exporter.otlp.endpoint", "http://127.0.0.1:" + backend.otlpHttpPort());
  }

  @AfterEach
  void stopBackend() {
    GlobalOpenTelemetry.resetForTest();
    backend.close();
  }

  @Test
  void firstSpansAreOneTrace() throws Exception {
    FirstSpans.main(new String[0]);

    assertThat(received.services()).containsExactly("my-node");
    assertThat(backend.spansReceived()).isEqualTo(2);
    assertThat(backend.tracesHeld()).isEqualTo(1);
  }

  @Test
  void theReadmesExampleIsAnElectionOfANamedService() throws Exception {
    TypedElection.main(new String[0]);

    assertThat(received.services()).containsExactly("ledger");
    assertThat(received.spanNamesOf("ledger")).containsExactly("raft.leader_election");
  }

  @Test
  void theReadmesExampleRecordsAnExceptionAndRethrowsIt() throws Exception {
    IOException failure = new IOException("no route to node-2");
    TypedElection.Peers unreachable =
        () -> {
          throw failure;
        };

    assertThatThrownBy(() -> TypedElection.elect(unreachable)).isSameAs(failure);

    assertThat(received.spansOf("ledger").get(0).findValuesAsText("value"))
        .contains("ERROR", "java.io.IOException", "no route to node-2");
  }
}
