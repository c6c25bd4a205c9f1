package io.meshspan.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An application in a process of its own, which collects garbage or computes on request. */
final class PausedApplication implements AutoCloseable {
  private static final String DETECTOR = "meshspan-pauses";

  private final Process process;

  /** In microseconds since the epoch. */
  record Interval(long start, long end) {}

  /**
   * Starts the process, and waits until its SDK runs.
   *
   * @param launcher a command that replaces itself with the JVM; may be empty
   */
  PausedApplication(List<String> launcher, String endpoint, String... options) throws IOException {
    List<String> command = new ArrayList<>(launcher);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xmx512m", "-Xms512m"));
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(PausedApplication.class.getName(), endpoint));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().removeIf(key -> key.matches("(OTEL|MESHSPAN)_.*"));
    builder.environment().put("MESHSPAN_NODE_LIFECYCLE", "off"); // only pauses are sent
    process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    process.inputReader(UTF_8).readLine();
  }

  long pid() {
    return process.pid();
  }

  /** Runs a command of {@link #main}, and returns when it ran. */
  Interval run(String command) throws IOException {
    process.outputWriter(UTF_8).append(command).append('\n').flush();
    String[] times = process.inputReader(UTF_8).readLine().split(" ", -1);
    return new Interval(Long.parseLong(times[0]), Long.parseLong(times[1]));
  }

  /** Stops the process with SIGSTOP for a second. */
  Interval freeze() throws IOException, InterruptedException {
    long start = now();
    String script = "kill -STOP $0 && sleep 1; kill -CONT $0";
    new ProcessBuilder("sh", "-c", script, String.valueOf(pid())).start().waitFor();
    return new Interval(start, now());
  }

  /** Closes the SDK, and returns the exit code: 1 if the detector's thread outlives it. */
  int finish() throws IOException, InterruptedException {
    process.getOutputStream().close();
    return process.waitFor(60, TimeUnit.SECONDS) ? process.exitValue() : -1;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private static long now() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    MeshspanSdk sdk = MeshspanSdk.builder().serviceName("paused").endpoint(arguments[0]).start();
    Thread detector =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().equals(DETECTOR))
            .findAny()
            .orElseGet(Thread::new);
    while (detector.isAlive() && detector.getState() != Thread.State.TIMED_WAITING) {
      detector.join(5);
    }
    System.out.println("ready");
    BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    List<Object> live = new ArrayList<>();
    for (String command; (command = commands.readLine()) != null; ) {
      long start = now();
      switch (command) {
        case "fill" -> live.add(chain(6_000_000));
        case "collect" -> System.gc();
        case "storm" -> repeat(System::gc, Duration.ofSeconds(3));
        case "compute" -> repeat(Thread::onSpinWait, Duration.ofSeconds(2));
        default -> throw new IllegalArgumentException(command);
      }
      System.out.println(start + " " + now());
    }
    System.out.println(live.size() + " chains were live");
    sdk.close();
    detector.join(30_000);
    System.exit(detector.isAlive() ? 1 : 0);
  }

  /** A collector can only follow a chain link by link. */
  private static Object[] chain(int links) {
    Object[] head = {};
    for (int i = 0; i < links; i++) {
      head = new Object[] {head};
    }
    return head;
  }

  private static void repeat(Runnable task, Duration time) {
    for (long start = System.nanoTime(); System.nanoTime() - start < time.toNanos(); ) {
      task.run();
    }
  }
}
