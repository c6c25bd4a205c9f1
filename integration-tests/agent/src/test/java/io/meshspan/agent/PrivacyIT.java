package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.examples.Clinic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches what both agent jars send for a planted name and address. The agent's own filter is off,
 * so that only strict privacy stands between them and the receiver.
 */
@Timeout(180) // s
@Tag("process")
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux shows a process's ports")
final class PrivacyIT {
  private static final String PATIENT = "Quillfeather";
  private static final String ADDRESS = "10.11.12.13";

  @AutoClose private final TestBed testBed = TestBed.start();
  @AutoClose private final WireTap wire = new WireTap(testBed.endpoint());

  PrivacyIT() throws IOException {}

  private Application clinic(String service) {
    return testBed
        .application(Clinic.class)
        .environment("OTEL_SERVICE_NAME", service)
        .environment("OTEL_EXPORTER_OTLP_ENDPOINT", wire.url())
        .environment("OTEL_RESOURCE_ATTRIBUTES", "owner=" + PATIENT)
        .environment("MESHSPAN_EVIDENCE_TEXT", "whole")
        .environment("MESHSPAN_REDACTION_KEY", "a secret of the whole mesh")
        .jvmOptions("-Dquota.quillfeather=10");
  }

  @Test
  void neitherJarSendsThemAndTheDiagnosisStillNamesTheFaults() throws Exception {
    failUntilReported(clinic("failing").standalone("meshspan.privacy=strict"));
    clinic("locked")
        .standalone("")
        .environment("MESHSPAN_PRIVACY", "strict")
        .start("deadlock", PATIENT);
    ApplicationProcess extended =
        clinic("extended")
            .agent(
                Agents.newest(),
                "java-http-server",
                "http-url-connection",
                "java-util-logging",
                "resources")
            .environment("OTEL_LOGS_EXPORTER", "otlp")
            .environment("OTEL_METRICS_EXPORTER", "otlp")
            .jvmOptions("-Dmeshspan.privacy=strict")
            .start("serve", PATIENT);

    testBed.awaitSpan("GET /charts");
    testBed.awaitSpan("runtime.message", span -> span.resource().containsValue("extended"));
    extended.finish();
    testBed.awaitSpan(
        "runtime.settings", span -> span.attributes().containsKey("runtime.settings.previous"));
    await()
        .atMost(TestBed.TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(sentences())
                    .anyMatch(each -> each.contains("deadlocked in Clinic.lock"))
                    .anyMatch(each -> each.matches("failing.*IOException: … Permission denied.*")));

    assertThat(wire.text())
        .contains("at Chart.open(Chart.java:7)", "-Xmx")
        .doesNotContainIgnoringCase(PATIENT)
        .doesNotContain(ADDRESS, "No bed", "/home/", "/v1/logs", "/v1/metrics");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theExtensionMasksSecretsInLogRecords(boolean hasFile, @TempDir Path folder)
      throws Exception {
    Application clinic =
        testBed
            .application(Clinic.class)
            .agent(hasFile ? Agents.newest() : Agents.tested().get(0), "java-util-logging")
            .environment("OTEL_EXPORTER_OTLP_ENDPOINT", wire.url())
            .environment("OTEL_LOGS_EXPORTER", "otlp");
    if (hasFile) {
      String yaml =
          """
          file_format: "1.0"
          tracer_provider: {processors: [{batch: {exporter: {otlp_http: {endpoint: "%1$s/v1/traces"}}}}]}
          logger_provider: {processors: [{batch: {exporter: {otlp_http: {endpoint: "%1$s/v1/logs"}}}}]}
          """;
      Path file = Files.writeString(folder.resolve("otel.yaml"), yaml.formatted(wire.url()));
      clinic = clinic.environment("OTEL_CONFIG_FILE", file.toString());
    }

    clinic.start("fail", "quillfeather@example.com pwd=hunter2").awaitExit();

    // The logger has the same name, and its name is sent as it is.
    assertThat(wire.text())
        .contains("/v1/logs", "No bed for ", "from /10.11.12.13:51234", "Chart.java:7")
        .doesNotContain("for quillfeather", "/home/quillfeather", "hunter2 ");
  }

  /** An exit has a time limit, which a busy machine can exceed. */
  private void failUntilReported(Application clinic) {
    await()
        .atMost(TestBed.TIMEOUT)
        .until(
            () -> {
              assertThat(clinic.start("fail", PATIENT).awaitExit()).isEqualTo(3);
              return wire.text().contains("Chart.open");
            });
  }

  private List<String> sentences() throws IOException, InterruptedException {
    return testBed.query("/api/meshspan/findings").findValuesAsText("sentence");
  }

  @Test
  void aMistypedValueOrAMissingKeySendsNothingAndStandardPrivacySendsThem() throws Exception {
    ApplicationProcess mistyped =
        clinic("mistyped").standalone("meshspan.privacy=strcit").start("fail", PATIENT);
    mistyped.awaitExit();
    clinic("keyless")
        .standalone("meshspan.privacy=strict")
        .environment("MESHSPAN_REDACTION_KEY", "")
        .start("fail", PATIENT)
        .awaitExit();
    assertThat(wire.text()).isEmpty();

    failUntilReported(clinic("standard").standalone(""));

    assertThat(wire.text()).contains(PATIENT).doesNotContain("mistyped");
  }
}
