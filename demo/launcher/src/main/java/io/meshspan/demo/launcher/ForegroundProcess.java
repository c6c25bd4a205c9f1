package io.meshspan.demo.launcher;

import io.meshspan.cli.common.BundledJar;
import io.meshspan.cli.common.UserErrorException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A mesh process in the foreground of a terminal. It inherits standard error. */
final class ForegroundProcess {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);

  private ForegroundProcess() {}

  /**
   * Runs a process and waits for its end. It stops with this process.
   *
   * @param megabytes maximum heap size
   * @param output receives each line of standard output
   * @return the exit code
   */
  static int run(int megabytes, List<String> arguments, Consumer<String> output)
      throws InterruptedException {
    Path jar = BundledJar.MESH.find();
    List<String> command = MeshLauncher.java(megabytes, jar);
    command.addAll(List.of("-jar", jar.toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectError(ProcessBuilder.Redirect.INHERIT);
    try {
      Process process = builder.start();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process), "meshspan-stop"));
      readLines(process, output);
      return process.waitFor();
    } catch (IOException e) {
      throw new UserErrorException(
          "cannot start " + command.get(0) + " (" + e.getMessage() + ")", e);
    }
  }

  /** Reads standard output until the process ends. */
  static void readLines(Process process, Consumer<String> output) {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.accept(line);
      }
    } catch (IOException e) {
      // The process has ended.
    }
  }

  /** Closes standard input, which ends the process, and kills it after a timeout. */
  private static void stop(Process process) {
    closeInput(process);
    try {
      if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  static void closeInput(Process process) {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      // The process has ended.
    }
  }
}
