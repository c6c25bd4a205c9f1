package io.meshspan.ci;

import static io.meshspan.cli.MeshspanProcess.REPOSITORY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The table {@code .ci/tests} matches this repository, and keeps smoke tests in the default. */
@EnabledOnOs(value = OS.LINUX, disabledReason = ".ci/run needs Linux")
final class TableOfTestsTest {
  private static Script plan;

  @BeforeAll
  static void planTheDefault() throws InterruptedException {
    plan = Script.run(REPOSITORY, List.of("bash", ".ci/plan"));
  }

  @Test
  void everyPatternMatches() {
    assertThat(plan.exitCode()).as(plan.err()).isZero();
  }

  @Test
  void everyPartHasASmokeTest() {
    assertThat(plan.out().lines().flatMap(line -> Stream.of(line.split(" ", 2)[0].split(","))))
        .contains("verify", "process", "cluster", "browser", "clickhouse", "release", "sources");
  }

  /** A server needs an integration test, since its unit tests use stand-ins. */
  @Test
  void everySystemHasASmokeTest() throws IOException {
    List<String> unitTested = List.of("djl", "fixture", "java-spiffe", "operator-sdk", "web3j");
    try (Stream<Path> folders = Files.list(REPOSITORY.resolve("systems"))) {
      assertThat(folders.filter(folder -> Files.isDirectory(folder.resolve("src"))))
          .hasSizeGreaterThan(10)
          .allSatisfy(
              folder -> {
                String name = folder.getFileName().toString();
                if (unitTested.contains(name)) {
                  assertThat(folder.resolve("src/test/java")).isNotEmptyDirectory();
                } else {
                  assertThat(plan.out()).contains(" systems/" + name + "/");
                }
              });
    }
  }

  @Test
  void theScriptInstallsEveryToolOfTheTable() throws IOException {
    String script = Files.readString(REPOSITORY.resolve(".ci/run"));

    assertThat(Files.readAllLines(REPOSITORY.resolve(".ci/tests")))
        .filteredOn(row -> row.startsWith("needs "))
        .isNotEmpty()
        .allSatisfy(row -> assertThat(script).contains("needs " + row.split(" +", 3)[1]));
  }
}
