package io.meshspan.demo.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.cli.common.UserErrorException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;

/**
 * A small process that kills others when this one ends, even by {@code kill -9}. Kafka's brokers
 * need it: unlike the mesh's nodes, they do not watch their standard input.
 */
final class Watchdog implements AutoCloseable {
  private final Process process;

  private Watchdog(Process process) {
    this.process = process;
  }

  static Watchdog start() {
    List<String> command = DemoProcess.java(16);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Watchdog.class.getName()));
    try {
      return new Watchdog(
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start());
    } catch (IOException e) {
      throw new UserErrorException(
          "cannot start " + command.get(0) + " (" + e.getMessage() + ")", e);
    }
  }

  /** Returns its argument. */
  synchronized Process watch(Process child) {
    try {
      process.getOutputStream().write((child.pid() + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException e) {
      // The watchdog was ended; the demo still stops its processes itself.
    }
    return child;
  }

  /** Kills the watched processes that still run, and waits for the watchdog's end. */
  @Override
  public void close() {
    ForegroundProcess.closeInput(process);
    process.onExit().join();
  }

  /** Reads a process id from each line, and kills these processes at the end of the input. */
  public static void main(String[] arguments) throws IOException {
    // A handle knows its process's start time, so it kills no other that has reused the id.
    List<ProcessHandle> watched = new ArrayList<>();
    try (BufferedReader ids = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String id = ids.readLine(); id != null; id = ids.readLine()) {
        ProcessHandle.of(Long.parseLong(id)).ifPresent(watched::add);
      }
    } finally {
      watched.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
