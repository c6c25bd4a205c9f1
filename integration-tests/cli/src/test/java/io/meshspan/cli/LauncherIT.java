package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the {@code ./meshspan} script of the source folder. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no sh to run these scripts.")
@Tag("process")
final class LauncherIT {
  private static final Path SCRIPT = MeshspanProcess.REPOSITORY.resolve("meshspan");

  @TempDir Path folder;

  @Test
  void explainsHowToInstallAJdk() throws Exception {
    try (MeshspanProcess launcher = launch(toolsOnly(), "--version")) {
      assertThat(launcher.awaitEnd()).isEqualTo(1);
      assertThat(launcher.err().lines()).singleElement().asString().contains("JDK 17 or newer");
    }
  }

  @ParameterizedTest
  @CsvSource({"11.0.2, Java 11", "1.8.0_292, Java 8"})
  void reportsAnOldJdk(String version, String named) throws Exception {
    Path tools = toolsOnly();
    Path old =
        Files.writeString(
            tools.resolve("java"), "#!/bin/sh\necho 'openjdk version \"" + version + "\"' >&2\n");
    Files.setPosixFilePermissions(old, PosixFilePermissions.fromString("rwxr-xr-x"));
    try (MeshspanProcess launcher = launch(tools, "--version")) {
      assertThat(launcher.awaitEnd()).isEqualTo(1);
      assertThat(launcher.err().lines()).hasSize(1);
      assertThat(launcher.err()).contains(named + ":").contains(old.toString()).contains("17");
    }
  }

  @ParameterizedTest
  @CsvSource({"meshspan, meshspan 0.1.0", "mvnw, Apache Maven"})
  void findsTheVersionAfterOtherOutput(String script, String said) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(MeshspanProcess.REPOSITORY.resolve(script).toString(), "--version");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JAVA_TOOL_OPTIONS", "-Duser.language=en");
    try (MeshspanProcess process = MeshspanProcess.start(builder)) {
      assertThat(process.awaitEnd()).as(process.err()).isZero();
      assertThat(process.out()).contains(said);
    }
  }

  @ParameterizedTest
  @CsvSource({"-Xmx300m, 314572800", "-Duser.language=en, 1073741824"})
  void limitsTheHeapByDefault(String options, String bytes) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(SCRIPT.toString(), "--version");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JAVA_TOOL_OPTIONS", options + " -XX:+PrintFlagsFinal");
    try (MeshspanProcess launcher = MeshspanProcess.start(builder)) {
      assertThat(launcher.awaitEnd()).as(launcher.err()).isZero();
      assertThat(launcher.out()).containsPattern(" MaxHeapSize +:?= " + bytes + " ");
    }
  }

  @Test
  void reportsJavaHomeWithoutJava() throws Exception {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", SCRIPT.toString(), "--version");
    builder.environment().put("JAVA_HOME", folder.toString());
    try (MeshspanProcess launcher = MeshspanProcess.start(builder)) {
      assertThat(launcher.awaitEnd()).isEqualTo(1);
      assertThat(launcher.err().lines()).hasSize(1);
      assertThat(launcher.err()).contains("JAVA_HOME");
    }
  }

  @Test
  void runsFromAnyDirectoryWithoutABuild() throws Exception {
    ProcessBuilder builder = new ProcessBuilder(SCRIPT.toString(), "--version");
    builder.directory(folder.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try (MeshspanProcess launcher = MeshspanProcess.start(builder)) {
      assertThat(launcher.awaitEnd()).as(launcher.err()).isZero();
      assertThat(launcher.out()).contains("0.1.0");
      assertThat(launcher.err()).doesNotContain("building");
    }
  }

  @Test
  void runsThroughASymbolicLink() throws Exception {
    Path bin = Files.createDirectory(folder.resolve("bin"));
    Path first = Files.createSymbolicLink(folder.resolve("first"), SCRIPT);
    Path link = Files.createSymbolicLink(bin.resolve("meshspan"), bin.relativize(first));
    ProcessBuilder builder = new ProcessBuilder(link.toString(), "--version");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try (MeshspanProcess launcher = MeshspanProcess.start(builder)) {
      assertThat(launcher.awaitEnd()).as(launcher.err()).isZero();
      assertThat(launcher.out()).contains("0.1.0");
    }
  }

  @Test
  void resolvesRelativeDirectories() throws Exception {
    int offset = MeshspanProcess.freePortOffset();
    ProcessBuilder builder =
        new ProcessBuilder(SCRIPT.toString(), "up", "--data", "spans", "--port-offset", "" + offset)
            .directory(folder.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try (MeshspanProcess launcher = MeshspanProcess.start(builder)) {
      launcher.awaitOut("Press Ctrl-C to stop");
      assertThat(launcher.out()).contains("stored in " + folder.toRealPath().resolve("spans"));
      assertThat(folder.resolve("spans")).isDirectory();
    }
  }

  /** Returns the folder of the class archives. */
  private File install() throws IOException {
    Path lib = Files.createDirectory(folder.resolve("lib"));
    Files.copy(MeshspanProcess.JAR, lib.resolve("meshspan.jar"));
    Files.copy(SCRIPT.resolveSibling("meshspan.flags"), lib.resolve("meshspan.flags"));
    Files.copy(SCRIPT, Files.createDirectory(folder.resolve("bin")).resolve("meshspan"));
    return folder.resolve("cache/meshspan/class-data").toFile();
  }

  @Test
  void aCommandWritesAnArchiveOfItsClassesUnlessItHasFailed() throws Exception {
    File cache = install();
    Files.writeString(
        folder.resolve("spans.json"),
        """
        [{"traceId": "00000000000000a1", "id": "00000000000000b1", "name": "get",
          "timestamp": 1700000000000000, "duration": 5, "localEndpoint": {"serviceName": "shop"}}]
        """);
    try (MeshspanProcess typo = installed("findings", "--opne", "spans.json")) {
      assertThat(typo.awaitEnd()).isEqualTo(2);
    }
    await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> assertThat(cache).isEmptyDirectory());

    assertThat(sourceOfMainClass("findings", "spans.json")).endsWith("meshspan.jar");
    awaitArchiveIn(cache);

    assertThat(sourceOfMainClass("changes", "spans.json")).contains("shared objects file");
  }

  private static void awaitArchiveIn(File cache) {
    await()
        .atMost(Duration.ofMinutes(5))
        .untilAsserted(() -> assertThat(cache.list()).singleElement().asString().endsWith(".jsa"));
  }

  @Test
  @Tag("soak")
  void theFirstBackendWritesAnArchiveOfClassesForLaterCommands() throws Exception {
    File cache = install();
    try (MeshspanProcess up =
        installed("up", "--port-offset", "" + MeshspanProcess.freePortOffset())) {
      up.awaitOut("Press Ctrl-C to stop");
      awaitArchiveIn(cache);
    }

    assertThat(sourceOfMainClass("config")).contains("shared objects file");
    // as an upgrade may leave it
    Files.setLastModifiedTime(folder.resolve("lib/meshspan.jar"), FileTime.fromMillis(0));
    assertThat(sourceOfMainClass("config")).endsWith("meshspan.jar");
  }

  private String sourceOfMainClass(String... arguments) throws Exception {
    try (MeshspanProcess command = installed(arguments)) {
      assertThat(command.awaitEnd()).as(command.err()).isZero();
      assertThat(command.out()).doesNotContain("[cds");
    }
    return Files.readAllLines(folder.resolve("classes.log")).stream()
        .filter(line -> line.contains("io.meshspan.cli.MeshspanCli source"))
        .findFirst()
        .orElseThrow();
  }

  private MeshspanProcess installed(String... arguments) {
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "bin/meshspan").directory(folder.toFile());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    builder.environment().put("JAVA_TOOL_OPTIONS", "-Xlog:class+load:file=classes.log");
    return MeshspanProcess.start(builder);
  }

  @Test
  void reportsTheResult() throws Exception {
    ProcessBuilder builder = new ProcessBuilder(SCRIPT.toString(), "up", "--port-offset", "none");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try (MeshspanProcess launcher = MeshspanProcess.start(builder)) {
      assertThat(launcher.awaitEnd()).isEqualTo(2);
      assertThat(launcher.err()).contains("none");
    }
  }

  private MeshspanProcess launch(Path path, String argument) {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", SCRIPT.toString(), argument);
    builder.environment().remove("JAVA_HOME");
    builder.environment().put("PATH", path.toString());
    return MeshspanProcess.start(builder);
  }

  /** A PATH with the programs that the script needs, without Java. */
  private Path toolsOnly() throws IOException {
    Path tools = Files.createDirectory(folder.resolve("tools"));
    for (String tool : List.of("dirname", "sed", "find", "head")) {
      Path installed =
          Stream.of(System.getenv("PATH").split(File.pathSeparator))
              .map(directory -> Path.of(directory, tool))
              .filter(Files::isExecutable)
              .findFirst()
              .orElseThrow(() -> new AssertionError("no " + tool + " is on the PATH"));
      Files.createSymbolicLink(tools.resolve(tool), installed);
    }
    return tools;
  }
}
