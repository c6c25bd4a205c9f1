package io.meshspan.ci;

import static io.meshspan.cli.MeshspanProcess.REPOSITORY;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last lines of {@code .ci/run}. */
@EnabledOnOs(value = OS.LINUX, disabledReason = ".ci/run needs Linux")
final class SummaryTest {
  private static final String SUITE =
      "<testsuite version=\"3.0.2\" name=\"%s\" time=\"%s\" tests=\"3\" errors=\"%s\""
          + " skipped=\"%s\" failures=\"%s\">";

  @TempDir Path folder;

  @Test
  void listsTheTwentySlowestClassesAlsoAfterAFailure() throws Exception {
    Script summary =
        summarize(
            IntStream.rangeClosed(1, 25)
                .mapToObj(i -> SUITE.formatted("Test" + i, i + ".5", 0, 0, i == 1 ? 1 : 0))
                .toList());

    assertThat(summary.out().lines().map(String::strip))
        .hasSize(22)
        .startsWith("Slowest test classes:", "25.5 s  Test25", "24.5 s  Test24")
        .endsWith("6.5 s  Test6", "74 passed, 1 failed, 0 skipped");
    assertThat(summary.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "a.ATest, 0, 1, 0, '2 passed, 0 failed, 1 skipped'",
    "a.ATest, 1, 0, 1, '2 passed, 1 failed, 0 skipped'",
    "a.ATest, 0, 3, 1, '0 passed, 0 failed, 3 skipped'",
    "io.meshspan.backend.page.ATest, 0, 1, 1, '2 passed, 1 failed, 0 skipped'"
  })
  void countsTests(String name, int errors, int skipped, int exitCode, String totals)
      throws Exception {
    Script summary = summarize(List.of(SUITE.formatted(name, "1.0", errors, skipped, 0)));

    assertThat(summary.out()).endsWith(totals);
    assertThat(summary.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void aRunWithoutTestsFails() throws Exception {
    assertThat(summarize(List.of("")).exitCode()).isEqualTo(1);
  }

  private Script summarize(List<String> suites) throws Exception {
    Path file = Files.write(folder.resolve("suites.txt"), suites);
    return Script.run(REPOSITORY, List.of("bash", ".ci/summary", file.toString()));
  }
}
