package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.examples.Voter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** OpenTelemetry's agent with the extension, configured by a file instead of variables. */
@Timeout(180) // s
@Tag("process")
final class ExtensionConfigurationFileIT {
  private static final String PERSON = "Quillfeather";

  @AutoClose private final TestBed testBed = TestBed.start();
  @TempDir private Path folder;

  static List<Path> agents() {
    return Agents.tested();
  }

  @ParameterizedTest
  @MethodSource("agents")
  void openTelemetrysProcessorGetsRedactedSpansAndJvmDiagnostics(Path agent) throws Exception {
    run(agent, "{always_on: }", "batch: {schedule_delay: 100, exporter: %s}", "customer.id,card.*");
  }

  @ParameterizedTest
  @MethodSource("agents")
  void ourComponentsWorkAndAddTheirListToThatOfTheVariable(Path agent) throws Exception {
    run(
        agent,
        "{meshspan_ratio: {ratio: 1}}",
        "meshspan: {schedule_delay: 100, exporters: [%s], redact: [card.number]}",
        "customer.id");
  }

  private void run(Path agent, String sampler, String processor, String redacted) throws Exception {
    String exporter = "{otlp_http: {endpoint: \"" + testBed.endpoint() + "/v1/traces\"}}";
    boolean isNewest = agent.equals(Agents.newest());
    String yaml =
        """
        file_format: "%s"
        resource:
          attributes:
            - {name: service.name, value: from-file}
            - {name: customer.id, value: %s}
        tracer_provider:
          sampler: %s
          processors:
            - %s
        distribution:
          javaagent:
            instrumentation: {default_enabled: false, enabled: [meshspan, opentelemetry_api]}
        """
            .formatted(
                isNewest ? "1.2" : "1.0-rc.3", PERSON, sampler, processor.formatted(exporter));
    ApplicationProcess process =
        testBed
            .application(Voter.class)
            .classPath(ClassPaths.libraries("opentelemetry-(api|context|common)-"))
            .agent(agent)
            .environment(
                isNewest ? "OTEL_CONFIG_FILE" : "OTEL_EXPERIMENTAL_CONFIG_FILE",
                Files.writeString(folder.resolve("otel.yaml"), yaml).toString())
            .environment("MESHSPAN_REDACT", redacted)
            .start(PERSON);

    ReceivedSpan vote = testBed.awaitSpan("vote");
    assertThat(vote.resource()).containsEntry("service.name", "from-file");
    assertThat(vote.attributes().get("dao.voter"))
        .asString()
        .startsWith("hmac:")
        .isEqualTo(vote.resource().get("customer.id"));
    assertThat(testBed.awaitSpan("runtime.message").attributes())
        .containsEntry("runtime.message.text", "No ballot is left for …");
    process.finish();
    testBed.awaitSpan("mesh.node_stop");
    assertThat(testBed.spansAsJson()).contains("mesh.node_start").doesNotContain(PERSON);
    assertThat(process.log()).contains("Metrics and logs have the resource's customer.id");
  }
}
