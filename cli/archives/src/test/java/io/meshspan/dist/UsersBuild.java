package io.meshspan.dist;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.meshspan.api.FreePorts;
import io.meshspan.backend.Backend;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A build outside of the source folder, which has only the deployed artifacts. */
abstract class UsersBuild {
  private static final List<String> PAGES =
      List.of(
          "docs/start/install.md",
          "docs/applications/instrument.md",
          "docs/applications/own-family.md");
  private static final Path INSTALLED = Path.of(System.getProperty("meshspan.localRepository"));

  @TempDir Path folder;
  final int offset = FreePorts.offsetForMesh();
  Backend backend;

  @AfterEach
  void end() {
    backend.close();
  }

  /** The block of that language that has this text in it. */
  static String code(String language, String text) throws IOException {
    for (String page : PAGES) {
      Matcher block =
          Pattern.compile("(?s)```" + language + "\n(.*?)```")
              .matcher(Files.readString(CommandResult.REPOSITORY.resolve(page)));
      while (block.find()) {
        if (block.group(1).contains(text)) {
          return block.group(1);
        }
      }
    }
    throw new AssertionError(PAGES + " have no " + language + " with " + text);
  }

  /** Where this build's {@code deploy} has just put the libraries. */
  static String deployed() {
    Matcher repository =
        Pattern.compile("\\w+::(file:.*)").matcher(System.getProperty("meshspan.repository"));
    assumeTrue(
        repository.matches(),
        "Builds take the libraries from a folder: run"
            + " ./mvnw -Prelease deploy -DaltDeploymentRepository=local::file:/a/folder");
    return repository.group(1);
  }

  void write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  CommandResult run(List<String> command) throws Exception {
    String endpoint = "http://localhost:" + (4_317 + offset);
    return CommandResult.in(folder, Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint), command)
        .succeeded();
  }

  /**
   * A local repository that lacks Meshspan's artifacts, and links to the machine's for all others.
   * Maven 3.8 ignores {@code maven.repo.local.tail}, and would download them again for each test.
   */
  private Path localRepository() throws IOException {
    Path local = folder.resolve("local-repository");
    if (Files.notExists(local)) {
      link(INSTALLED, local, "io");
      link(INSTALLED.resolve("io"), local.resolve("io"), "meshspan");
    }
    return local;
  }

  private static void link(Path targets, Path links, String except) throws IOException {
    Files.createDirectories(links);
    try (Stream<Path> entries = Files.list(targets)) {
      for (Path entry : entries.filter(each -> !each.endsWith(except)).toList()) {
        Files.createSymbolicLink(links.resolve(entry.getFileName()), entry);
      }
    }
  }

  List<String> maven(String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(CommandResult.REPOSITORY.resolve("mvnw").toString());
    command.addAll(List.of("--batch-mode", "--no-transfer-progress"));
    command.add("-Dmaven.repo.local=" + localRepository());
    command.addAll(List.of(arguments));
    return command;
  }

  private static boolean hasGradle() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "gradle")));
  }

  void runGradle(String script) throws Exception {
    assumeTrue(hasGradle(), "Gradle takes the libraries: install it (gradle on the PATH)");
    write("settings.gradle.kts", "");
    write("build.gradle.kts", script);
    write("gradle.properties", "org.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    String home = folder.resolve("gradle").toString();
    run(List.of("gradle", "--no-daemon", "--gradle-user-home", home, "testClasses", "run"));
  }
}
