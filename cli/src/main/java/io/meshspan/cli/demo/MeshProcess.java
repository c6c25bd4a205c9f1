package io.meshspan.cli.demo;

import io.meshspan.cli.command.UserErrorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A child process of a demo: a node, or the identity service. It ends when its standard input
 * closes, and therefore also when this program is killed.
 */
final class MeshProcess {
  /** Long enough for the other nodes to notice, elect a leader and change their routes. */
  static final Duration RESTART_DELAY = Duration.ofSeconds(12);

  private static final int MAX_FAILED_STARTS = 3;
  private static final String ENDPOINT = "ENDPOINT ";
  private static final String LINKS = "LINKS ";
  private static final String HIT = "HIT ";

  private final String name;
  private final List<String> command;
  private final Path folder;
  private final Map<String, String> endpoints = new ConcurrentHashMap<>();
  private final Map<String, String> sent = new HashMap<>();
  private final Set<String> hits = ConcurrentHashMap.newKeySet();
  private final CountDownLatch up = new CountDownLatch(1);
  private volatile Process process;
  private volatile NodeStatus status = NodeStatus.UNKNOWN;
  private volatile boolean ready;
  private volatile List<String> neighbours = List.of();
  private Optional<Process> pausing = Optional.empty();
  private boolean isKilled;
  private int failedStarts;
  private OptionalLong endedAt = OptionalLong.empty();

  MeshProcess(String name, List<String> command, Path folder) {
    this.name = name;
    this.command = command;
    this.folder = folder;
  }

  void start() {
    status = NodeStatus.UNKNOWN;
    ready = false;
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve("stderr.log").toFile()));
    // Settings for a single tracer would apply to every node.
    builder.environment().keySet().removeIf(key -> key.matches("(OTEL|MESHSPAN|JAEGER)_.*"));
    try {
      Process started = builder.start();
      process = started;
      Thread reader =
          new Thread(
              () -> ForegroundProcess.readLines(started, line -> handleOutput(started, line)),
              "meshspan-" + name);
      reader.setDaemon(true);
      reader.start();
    } catch (IOException e) {
      throw new UserErrorException(
          "cannot start " + name + " with " + command.get(0) + " (" + e.getMessage() + ")", e);
    }
  }

  private void handleOutput(Process started, String line) {
    if (line.startsWith("READY")) {
      ready = true;
      failedStarts = 0;
      resend(started);
      up.countDown();
    } else if (line.startsWith(ENDPOINT)) {
      String[] words = line.substring(ENDPOINT.length()).split(" ", 2);
      endpoints.put(words[0], words[1]);
    } else if (line.startsWith(LINKS)) {
      neighbours = List.of(line.substring(LINKS.length()).split(","));
    } else if (line.startsWith("STATUS ")) {
      status = NodeStatus.parse(line);
    } else if (line.startsWith(HIT)) {
      hits.add(line.substring(HIT.length()));
    }
  }

  /** Whether a fault has met an operation of the node since the last call. */
  boolean takeHit(FaultKind kind) {
    return hits.remove(kind.text());
  }

  /** Waits until it is ready for the first time. Throws if it ends or exceeds the timeout. */
  void awaitReady(Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (!up.await(100, TimeUnit.MILLISECONDS)) {
        if (!process.isAlive() || System.nanoTime() > end) {
          throw doesNotStart();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw doesNotStart();
    }
  }

  private UserErrorException doesNotStart() {
    return new UserErrorException(
        name + " does not start: see " + folder.resolve("stderr.log") + " and the log next to it");
  }

  /** The address of the identity service for a node. */
  String endpointOf(String node) {
    return endpoints.get(node);
  }

  /** Restarts the process some time after its end. Returns the change since the last call. */
  synchronized Change restartIfEnded() {
    if (isKilled || process.isAlive()) {
      return Change.NONE;
    }
    if (!ready && ++failedStarts >= MAX_FAILED_STARTS) {
      throw doesNotStart();
    }
    if (ready && endedAt.isEmpty()) {
      endedAt = OptionalLong.of(System.nanoTime());
      return Change.ENDED;
    }
    if (ready && System.nanoTime() - endedAt.getAsLong() < RESTART_DELAY.toNanos()) {
      return Change.NONE;
    }
    endedAt = OptionalLong.empty();
    start();
    return Change.RESTARTED;
  }

  enum Change {
    NONE,
    ENDED,
    RESTARTED
  }

  /** The nodes that this node has links to; empty before it is ready. */
  List<String> neighbours() {
    return neighbours;
  }

  /** Kills the process and prevents its restart until {@link #restartNow}. */
  synchronized void kill() {
    isKilled = true;
    process.destroyForcibly();
  }

  /** Lets {@link #restartIfEnded} restart the process without delay. */
  synchronized void restartNow() {
    isKilled = false;
    endedAt = OptionalLong.of(System.nanoTime() - RESTART_DELAY.toNanos());
  }

  /** Whether the system has SIGSTOP. Systems without SIGTERM do not. */
  boolean supportsSignals() {
    return process.supportsNormalTermination();
  }

  /** Pauses the process. It resumes after this time even if this program has been killed. */
  synchronized void pause(Duration time) {
    String script = "kill -STOP \"$1\" && sleep \"$2\" && kill -CONT \"$1\"";
    String seconds = String.valueOf(time.toSeconds());
    pausing = Optional.of(startShell(script, String.valueOf(pid()), seconds));
  }

  synchronized void resume() {
    pausing.ifPresent(
        shell -> {
          shell.descendants().forEach(ProcessHandle::destroy); // the sleep would continue
          shell.destroy();
        });
    pausing = Optional.empty();
    startShell("kill -CONT \"$1\"", String.valueOf(pid()));
  }

  private Process startShell(String script, String... arguments) {
    List<String> all = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    all.addAll(List.of(arguments));
    try {
      return new ProcessBuilder(all)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      throw new UserErrorException(
          "cannot pause " + name + ": no shell to send signals (" + e.getMessage() + ")", e);
    }
  }

  /**
   * Sends a command. It replaces the last one for the same subject, and is repeated after a
   * restart.
   *
   * @param subject such as {@code LINK node-2}
   */
  void send(String subject, String command) {
    synchronized (sent) {
      sent.put(subject, command);
      write(process, subject, command);
    }
  }

  private void resend(Process started) {
    synchronized (sent) {
      sent.forEach((subject, command) -> write(started, subject, command));
    }
  }

  private static void write(Process process, String subject, String command) {
    byte[] line = (subject + " " + command + "\n").getBytes(StandardCharsets.UTF_8);
    try {
      process.getOutputStream().write(line);
      process.getOutputStream().flush();
    } catch (IOException e) {
      // The process has ended; the next one receives the command when it is ready.
    }
  }

  String name() {
    return name;
  }

  long pid() {
    return process.pid();
  }

  boolean isReady() {
    return ready && process.isAlive();
  }

  NodeStatus status() {
    return process.isAlive() ? status : NodeStatus.UNKNOWN;
  }

  /** The leader with the highest term; an old leader may not know that it was replaced. */
  static Optional<MeshProcess> leaderOf(List<MeshProcess> nodes) {
    return nodes.stream()
        .filter(node -> node.status().isLeader())
        .max(Comparator.comparingLong(node -> node.status().term()));
  }

  /** Asks the process to end. Does not wait. */
  void stop() {
    Process running = process;
    if (running == null) {
      return;
    }
    ForegroundProcess.closeInput(running);
    // On Windows, destroy() would kill it.
    if (running.supportsNormalTermination()) {
      running.destroy();
    }
  }

  /** Waits for the end of the process, and kills it after the timeout. */
  void awaitEnd(Duration timeout) {
    Process running = process;
    if (running == null) {
      return;
    }
    try {
      if (!running.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        running.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      running.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
