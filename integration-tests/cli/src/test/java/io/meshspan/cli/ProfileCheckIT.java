package io.meshspan.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code meshspan check --profile}, which runs the agent's jar. */
@Tag("process")
final class ProfileCheckIT {
  @TempDir Path folder;

  @Test
  void acceptsTheManualsExampleInUtf16() throws Exception {
    String manual =
        Files.readString(MeshspanProcess.REPOSITORY.resolve("docs/servers/profiles.md"));
    String example = manual.split("```(yaml)?\\R", -1)[1];
    Path file = Files.writeString(folder.resolve("shop.yaml"), example, UTF_16);

    try (MeshspanProcess check = MeshspanProcess.start("check", "--profile", file.toString())) {
      assertThat(check.awaitEnd()).as(check.err()).isZero();
      assertThat(check.out()).isEqualTo(file + ": ok, service shop, 2 counters");
      assertThat(manual).contains(check.out().replace(file.toString(), "shop.yaml"));
    }
  }

  @Test
  void triesThePathsOfAHookOnAClassPath() throws Exception {
    String hook =
        """
        agent:
          hooks:
            - class: picocli.CommandLine
              span: mesh.view
              after: execute
              attributes: {mesh.members: commandSpek.aliases}
        """;
    Path file = Files.writeString(folder.resolve("a.yaml"), hook);

    try (MeshspanProcess check =
        MeshspanProcess.start(
            "check", "--profile=" + file, "--class-path=" + MeshspanProcess.JAR)) {
      assertThat(check.awaitEnd()).isEqualTo(1);
      assertThat(check.err())
          .isEqualTo(
              file
                  + ":6: picocli.CommandLine has no field commandSpek; the nearest is commandSpec.");
    }
  }

  @Test
  void reportsTheMistakesOfEachFileAndFails() throws Exception {
    Path invalid = Files.writeString(folder.resolve("a.yaml"), "agent:\n  main_classes: [a.Main]");
    Path absent = folder.resolve("b.yaml");
    Path valid = Files.writeString(folder.resolve("c,d.yaml"), "agent:\n  mbeans: [shop]");

    try (MeshspanProcess check =
        MeshspanProcess.start(
            "check", "--profile=" + invalid, "--profile=" + absent, "--profile=" + valid)) {
      assertThat(check.awaitEnd()).isEqualTo(1);
      assertThat(check.err())
          .hasLineCount(2)
          .contains(invalid + ":2: main_classes needs service", absent + " is not a file");
      assertThat(check.out()).isEqualTo(valid + ": ok, 0 counters");
    }
  }
}
