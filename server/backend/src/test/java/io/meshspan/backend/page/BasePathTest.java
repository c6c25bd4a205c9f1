package io.meshspan.backend.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.http.BasePath;
import io.meshspan.diagnosis.finding.Confidence;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BasePathTest {
  @ParameterizedTest
  @CsvSource({
    ", http://localhost:16686/tracing",
    "https://ops.example.com, https://ops.example.com/tracing",
    "https://ops.example.com/, https://ops.example.com/tracing",
    "https://ops.example.com/tracing/, https://ops.example.com/tracing"
  })
  void linksInAlertsHaveItOnce(URI external, String link) {
    var config =
        new AlertingConfig(
            Optional.empty(),
            Confidence.LIKELY,
            List.of(),
            Set.of(),
            Optional.ofNullable(external));

    assertThat(config.pageUrl(URI.create("http://localhost:16686/tracing"))).isEqualTo(link);
  }

  @ParameterizedTest
  @CsvSource({"/trace, /", "/trace/, /", "/trace/trace/1, /trace/1", "/traces, /traces"})
  void onlyWholeSegmentsAreStripped(String path, String stripped) {
    assertThat(new BasePath("/trace/").strip(path)).isEqualTo(stripped);
  }

  @Test
  void noModuleLinksToTheRootOfTheHost() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../ui/src/main/resources"))) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .allSatisfy(
              file ->
                  assertThat(file)
                      .content(UTF_8)
                      .as("use pathTo in %s", file)
                      .doesNotContainPattern("(href|src)(=|=\\$\\{|: )[\"'`]/"));
    }
  }
}
