package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Commands keep accents where no locale is set, as in a container. */
@Tag("process")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the locale C is ASCII on Linux")
final class AsciiLocaleIT {
  private static final Map<String, String> ASCII = Map.of("LC_ALL", "C");

  @TempDir Path folder;

  @Test
  void findingsHaveAccents() throws Exception {
    String pause =
        """
        {"resourceSpans": [{
          "resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "café"}}]},
          "scopeSpans": [{"spans": [{
            "traceId": "0af7651916cd43dd8448eb211c80319c", "spanId": "b7ad6b7169203331",
            "name": "mesh.node_pause",
            "startTimeUnixNano": "1700000000000000000", "endTimeUnixNano": "1700000030000000000"
          }]}]
        }]}
        """;
    Path spans = Files.writeString(folder.resolve("spans.json"), pause);

    try (MeshspanProcess findings =
        MeshspanProcess.startIn(folder, ASCII, "findings", spans.toString())) {
      findings.awaitEnd();
      assertThat(findings.out()).contains("café");
    }
  }

  @Test
  void errorsOfTheAgentsJarHaveAccents() throws Exception {
    Path profile = Files.writeString(folder.resolve("shop.yaml"), "agent: {libellé: a}");

    try (MeshspanProcess check =
        MeshspanProcess.startIn(folder, ASCII, "check", "--profile=" + profile)) {
      assertThat(check.awaitEnd()).isEqualTo(1);
      assertThat(check.err()).contains("libellé");
    }
  }

  @Test
  void theLauncherPassesAccentsInArguments() throws Exception {
    // The shell writes the bytes, since this JVM may have an ASCII locale too.
    String script = "exec \"$0\" \"$(printf 'caf\\303\\251')\"";
    String launcher = MeshspanProcess.REPOSITORY.resolve("meshspan").toString();
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script, launcher);
    builder.environment().putAll(ASCII);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));

    try (MeshspanProcess process = MeshspanProcess.start(builder)) {
      assertThat(process.awaitEnd()).isEqualTo(2);
      assertThat(process.err()).contains("unknown command \"café\"");
    }
  }
}
