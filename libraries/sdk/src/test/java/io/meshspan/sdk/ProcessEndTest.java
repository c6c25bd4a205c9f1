package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what processes send and log when they end. */
@Tag("process")
final class ProcessEndTest {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final ReceivedTraces received = new ReceivedTraces(backend);
  @TempDir Path folder;

  @AfterEach
  void stopBackend() {
    backend.close();
  }

  private Process start(Application.End end, String... variables) throws Exception {
    Map<String, String> environment = new HashMap<>();
    environment.put("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:" + backend.otlpHttpPort());
    for (int i = 0; i < variables.length; i += 2) {
      environment.put(variables[i], variables[i + 1]);
    }
    return Application.start(end, environment, folder.resolve("errors"));
  }

  private String run(String... variables) throws Exception {
    Process process = start(Application.End.RETURNS, variables);
    Application.awaitSaid(process);
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isZero();
    return Files.readString(folder.resolve("errors"));
  }

  @Test
  void returningFromMainLosesNoSpan() throws Exception {
    assertThat(run()).isEmpty();

    assertThat(backend.spansReceived()).isEqualTo(Application.SPANS);
    assertThat(received.services()).containsExactly("application");
  }

  @Test
  void spansLostAtProcessExitAreLogged() throws Exception {
    assertThat(run("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1"))
        .containsPattern(Application.SPANS + " spans .*lost");
  }

  @Test
  void aSpanStartedAfterShutdownIsLogged() throws Exception {
    Process process = start(Application.End.TRACES_LATE);
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(Files.readString(folder.resolve("errors")))
        .containsOnlyOnce("The span raft.leader_election and all later ones are lost");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no signal to end a process with.")
  void sigtermLosesNoSpan() throws Exception {
    Process process = start(Application.End.WAITS);
    Application.awaitSaid(process);

    process.destroy(); // SIGTERM

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(backend.spansReceived()).isEqualTo(Application.SPANS);
  }

  @ParameterizedTest
  @CsvSource({
    "RETURNS, true",
    "WAITS, true",
    "LEAVES_TRY, true",
    "FAILS, false",
    "THROWS, false",
    "THROWS_IN_TRY, false"
  })
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no signal to end a process with.")
  void byDefaultOnlyAGracefulEndIsAnnounced(Application.End end, boolean isGraceful)
      throws Exception {
    Process process = start(end, "MESHSPAN_NODE_LIFECYCLE", ""); // the build turns it off
    Application.awaitSaid(process);
    if (end == Application.End.WAITS) {
      process.destroy();
    }

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(backend.spansReceived()).isEqualTo(Application.SPANS + (isGraceful ? 2 : 1));
  }

  @Test
  void anExceptionThatEndsMainReachesTheApplicationsHandler() throws Exception {
    Process process = start(Application.End.THROWS, "MESHSPAN_NODE_LIFECYCLE", "");

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isOne();
    assertThat(folder.resolve("errors"))
        .hasContent("handled java.lang.IllegalStateException: no disk");
  }

  @Test
  void environmentVariablesOverrideTheCode() throws Exception {
    run(
        "OTEL_SERVICE_NAME", "from-outside",
        "OTEL_RESOURCE_ATTRIBUTES", "deployment.environment.name=test",
        "MESHSPAN_NODE_ID", "node-8");

    assertThat(received.services()).containsExactly("from-outside");
    assertThat(received.resourceOf("from-outside"))
        .containsEntry("mesh.node.id", "node-8")
        .containsEntry("deployment.environment.name", "test");
  }

  @Test
  void returningFromMainLosesNoSpanOverGrpc() throws Exception {
    run(
        "OTEL_EXPORTER_OTLP_PROTOCOL",
        "grpc",
        "OTEL_EXPORTER_OTLP_ENDPOINT",
        "http://127.0.0.1:" + backend.otlpGrpcPort());

    assertThat(backend.spansReceived()).isEqualTo(Application.SPANS);
  }

  @Test
  void unsampledSpansAreNotSent() throws Exception {
    assertThat(run("OTEL_TRACES_SAMPLER", "always_off", "MESHSPAN_NODE_LIFECYCLE", "")).isEmpty();

    assertThat(backend.spansReceived()).isZero();
  }

  @Test
  void aDisabledSdkSendsAndLogsNothing() throws Exception {
    assertThat(run("OTEL_SDK_DISABLED", "true")).isEmpty();
    assertThat(run("OTEL_TRACES_EXPORTER", "none")).isEmpty();

    assertThat(backend.spansReceived()).isZero();
  }

  @Test
  void anInvalidEndpointDisablesTracingAndIsLogged() throws Exception {
    String errors = run("OTEL_EXPORTER_OTLP_ENDPOINT", "carrier_pigeon");

    assertThat(errors)
        .contains("Tracing is off")
        .contains("carrier_pigeon")
        .doesNotContain("\tat ");
    assertThat(backend.spansReceived()).isZero();
  }
}
