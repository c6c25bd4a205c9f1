package io.meshspan.agent.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, @ stands for OTEL_EXPORTER_OTLP_. */
final class InheritedSettingsTest {
  private static final String OURS = "@ENDPOINT=https://ours ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the process | the rest of the argument | in force, besides the endpoint
          @HEADERS=a=1 @CERTIFICATE=c | '' | @HEADERS=a=1 @CERTIFICATE=c
          @ENDPOINT=https://OURS:443/ @HEADERS=a=1 | '' | @HEADERS=a=1
          @TRACES_ENDPOINT=https://ours/v1/traces @TRACES_HEADERS=a=1 | '' | @TRACES_HEADERS=a=1
          @TRACES_HEADERS=a=1 | @HEADERS=b=2 | @HEADERS=b=2
          @TRACES_ENDPOINT=https://other @HEADERS=a=1 @TRACES_HEADERS=a=1 | '' | ''
          @ENDPOINT=https://ours:8443 @CLIENT_KEY=k @CLIENT_CERTIFICATE=c @CERTIFICATE=t | '' | ''
          @ENDPOINT=https://ours/other @TRACES_PROTOCOL=grpc @METRICS_HEADERS=a=1 | '' | ''
          @ENDPOINT=https://other MESHSPAN_TOKEN_FILE=t | '' | MESHSPAN_TOKEN_FILE=t
          @ENDPOINT=https://other OTEL_TRACES_SAMPLER=jaeger_remote OTEL_TRACES_SAMPLER_ARG=x | '' | ''
          OTEL_CONFIG_FILE=otel.yaml @HEADERS=a=1 @TRACES_HEADERS=a=1 | '' | ''
          OTEL_TRACES_EXPORTER=zipkin | '' | ''
          OTEL_TRACES_EXPORTER=none | '' | OTEL_TRACES_EXPORTER=none
          @LOGS_ENDPOINT=https://other @HEADERS=a=1 | @HEADERS=b=2 | @LOGS_ENDPOINT=https://other \
          @LOGS_HEADERS=a=1 @TRACES_HEADERS=b=2 @METRICS_HEADERS=b=2
          """)
  void eachReceiverGetsOnlyItsOwnSettings(String process, String argument, String expected) {
    assertThat(inForce(OURS + argument, process, "")).isEqualTo(parse(OURS + expected));
    assertThat(inForce(OURS + argument, "", process)).isEqualTo(parse(OURS + expected));
  }

  @Test
  void withoutAnEndpointInTheArgumentEverythingIsInherited() {
    String process = "@TRACES_ENDPOINT=https://other @HEADERS=a=1";
    assertThat(inForce("", process, "")).isEqualTo(parse(process));
  }

  @Test
  void aReceiverCountsEvenIfAPropertyOverridesIt() {
    assertThat(inForce(OURS, "@ENDPOINT=https://other @HEADERS=a=1", OURS)).isEqualTo(parse(OURS));
  }

  @Test
  void aReceiverInTheFileOfOpenTelemetrysAgentCounts(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("otel"), "otel.exporter.otlp.endpoint=https://other");
    InheritedSettings settings =
        new InheritedSettings(
            parse(OURS),
            Map.of("OTEL_EXPORTER_OTLP_HEADERS", "a=1"),
            Map.of("otel.javaagent.configuration-file", file.toString()));

    assertThat(settings.overrides()).containsEntry("otel.exporter.otlp.headers", "");
    assertThat(settings.ignored()).containsExactly("OTEL_EXPORTER_OTLP_HEADERS");
  }

  private static Map<String, String> inForce(String argument, String variables, String properties) {
    Map<String, String> all = new HashMap<>(parse(variables));
    all.putAll(parse(properties));
    all.putAll(parse(argument));
    all.putAll(
        new InheritedSettings(parse(argument), parse(variables), parse(properties)).overrides());
    all.values().removeIf(String::isEmpty);
    return all;
  }

  private static Map<String, String> parse(String settings) {
    return AgentArgument.parse(
        settings.strip().replace(' ', ',').replace("@", "OTEL_EXPORTER_OTLP_"));
  }
}
