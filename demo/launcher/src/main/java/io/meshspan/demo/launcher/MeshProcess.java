package io.meshspan.demo.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A process of the reference mesh: a node, or the identity service. It ends when its standard input
 * closes, and therefore also when this program is killed.
 */
final class MeshProcess extends DemoProcess {
  private static final String ENDPOINT = "ENDPOINT ";
  private static final String LINKS = "LINKS ";
  private static final String HIT = "HIT ";

  private final List<String> command;
  private final Path folder;
  private final Map<String, String> endpoints = new ConcurrentHashMap<>();
  private final Map<String, String> sent = new HashMap<>();
  private final Set<String> hits = ConcurrentHashMap.newKeySet();
  private final CountDownLatch up = new CountDownLatch(1);
  private volatile NodeStatus status = NodeStatus.UNKNOWN;
  private volatile List<String> neighbours = List.of();

  MeshProcess(String name, List<String> command, Path folder) {
    super(name);
    this.command = command;
    this.folder = folder;
  }

  @Override
  Process launch() throws IOException {
    status = NodeStatus.UNKNOWN;
    Process started = builder(command, folder.resolve("stderr.log")).start();
    Daemon.start(
        name(), () -> ForegroundProcess.readLines(started, line -> handleOutput(started, line)));
    return started;
  }

  private void handleOutput(Process started, String line) {
    if (line.startsWith("READY")) {
      markReady();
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
        if (!isAlive() || System.nanoTime() > end) {
          throw doesNotStart();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw doesNotStart();
    }
  }

  @Override
  String logs() {
    return folder.resolve("stderr.log") + " and the log next to it";
  }

  /** The address of the identity service for a node. */
  String endpointOf(String node) {
    return endpoints.get(node);
  }

  /** The nodes that this node has links to; empty before it is ready. */
  List<String> neighbours() {
    return neighbours;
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
      write(process(), subject, command);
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

  NodeStatus status() {
    return isAlive() ? status : NodeStatus.UNKNOWN;
  }
}
