package io.meshspan.sdk.inflight;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.shop.LeakingApplication;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs in a process of its own, since scopes are not watched if the context was used before the
 * start.
 */
@Tag("process")
final class LeakTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"meshspan", "opentelemetry"})
  void leakedSpansAreLoggedWithTheirStartLocation(String engine) throws Exception {
    Path log = directory.resolve("log");
    JsonNode leaks;
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      ProcessBuilder shop =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-Dmeshspan.span.engine=" + engine,
                  "-cp",
                  System.getProperty("java.class.path"),
                  LeakingApplication.class.getName(),
                  "http://127.0.0.1:" + backend.otlpHttpPort())
              .redirectInput(ProcessBuilder.Redirect.DISCARD.file())
              .redirectError(log.toFile());
      shop.environment().keySet().removeIf(key -> key.startsWith("OTEL_"));
      Process process = shop.start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.waitFor()).as(Files.readString(log)).isZero();
      leaks = new ObjectMapper().readTree(output).path("leaks");
    }

    assertThat(leaks.findValuesAsText("kind"))
        .containsExactlyInAnyOrder("span_never_ended", "scope_never_closed");
    for (JsonNode leak : leaks) {
      boolean isSpan = leak.path("kind").asText().equals("span_never_ended");
      assertThat(leak.path("name").asText()).isEqualTo(isSpan ? "order" : "deliver");
      assertThat(leak.path("thread").asText()).isEqualTo(isSpan ? "main" : "delivery");
      assertThat(leak.path("startedAt").asText())
          .startsWith(
              "io.meshspan.shop.LeakingApplication."
                  + (isSpan ? "order" : "deliver")
                  + "(LeakingApplication.java:");
    }
    List<String> lines =
        Files.readAllLines(log).stream().filter(line -> line.contains("was never")).toList();
    assertThat(lines).as("one for each kind, and one for each place").hasSizeBetween(1, 4);
    assertThat(lines).doesNotHaveDuplicates();
  }
}
