package io.meshspan.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The exit status and output of a command. */
record CommandResult(int status, String output) {
  static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
  private static final int PATIENCE = 10; // min

  /** A command that ends soon is over before optimised code would pay. */
  private static final String QUICK_JVM =
      "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m";

  /** Runs a command to its end. */
  static CommandResult in(Path folder, Map<String, String> environment, List<String> command)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile(folder, "output", ".txt");
    Map<String, String> quick = new HashMap<>(environment);
    quick.put("JAVA_TOOL_OPTIONS", QUICK_JVM);
    Process process = start(folder, quick, command, output);
    try {
      assertThat(process.waitFor(PATIENCE, TimeUnit.MINUTES)).as("%s ends", command).isTrue();
    } finally {
      end(process);
    }
    return new CommandResult(process.exitValue(), Files.readString(output));
  }

  /** Starts a long-running command with the JVM options that users get; the caller ends it. */
  static Process start(
      Path folder, Map<String, String> environment, List<String> command, Path output)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    // The launcher would replace the class archive in the user's own cache.
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    builder.environment().put("XDG_DATA_HOME", folder.resolve("data-home").toString());
    builder.environment().putAll(environment);
    return builder.start();
  }

  /** Ends a process and its descendants. */
  static void end(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroy();
    process
        .onExit()
        .completeOnTimeout(process, 30, TimeUnit.SECONDS)
        .thenAccept(Process::destroyForcibly)
        .join();
    children.forEach(ProcessHandle::destroy);
  }

  /** Fails with the command's output unless it exited with 0. */
  CommandResult succeeded() {
    assertThat(status).as(output).isZero();
    return this;
  }

  static String onPath(Path folder) {
    return folder + File.pathSeparator + System.getenv("PATH");
  }
}
