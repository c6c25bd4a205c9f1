package io.meshspan.agent.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.TestBed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.awaitility.core.ThrowingRunnable;

/**
 * The servers of one system as processes on loopback, and a real backend for their spans. All their
 * files are in one directory. Closing it kills them.
 */
abstract class Cluster implements AutoCloseable {
  /** The voters of every cluster. */
  static final List<Integer> VOTERS = List.of(1, 2, 3);

  /** Who leads the consensus group, as the system itself says. */
  record Leadership(int id, long term) {}

  final String system;
  final TestBed testBed = TestBed.start();
  final ReceivedSpans spans = new ReceivedSpans(testBed);
  private final Path directory;
  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<Integer, ApplicationProcess> processes = new HashMap<>();
  private final Set<Integer> running = new TreeSet<>();
  private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();

  Cluster(String system, Path directory) {
    this.system = system;
    this.directory = directory;
  }

  /** The name of the group, and of its protocol, in spans. */
  abstract Map<String, Object> group();

  /** Prepares a node's files unless it has them, and returns its main class and class path. */
  abstract Application prepare(int id) throws Exception;

  /** Throws unless the node takes part in the cluster, and has caught up. */
  abstract void checkServing(int id) throws Exception;

  /** Throws if there is no leader. */
  abstract Leadership leadership() throws Exception;

  /** Returns an action that adds an entry to the consensus log and to the data, without waiting. */
  abstract Runnable writer() throws Exception;

  /** Writes values under a new name, through a leader, to all running nodes. */
  abstract void write(String name, int leaderId, List<String> values) throws Exception;

  /** What a node's files hold of the values under a name, in a form that omits the name. */
  abstract List<String> stored(int id, String name) throws IOException;

  abstract void closeClients() throws InterruptedException;

  final String nameOf(int id) {
    return system + "-" + id;
  }

  final List<String> namesOf(List<Integer> ids) {
    return ids.stream().map(this::nameOf).toList();
  }

  static List<Integer> votersExcept(int id) {
    return VOTERS.stream().filter(other -> other != id).toList();
  }

  // --- how a node is traced

  final UnaryOperator<Application> agent() {
    return agent(Agents.STANDALONE);
  }

  /** As users run it: one flag, and no other setting. */
  final UnaryOperator<Application> agent(Path jar) {
    return server -> server.jvmOptions("-javaagent:" + jar + "=endpoint=" + testBed.endpoint());
  }

  final UnaryOperator<Application> extension() {
    return server ->
        server
            .agent(Agents.newest())
            .environment("OTEL_SERVICE_NAME", system)
            .environment("OTEL_EXPORTER_OTLP_ENDPOINT", testBed.endpoint())
            .environment("OTEL_METRICS_EXPORTER", "none")
            .environment("OTEL_LOGS_EXPORTER", "none")
            .environment("OTEL_BSP_SCHEDULE_DELAY", "500");
  }

  // --- processes

  /** Starts nodes, and waits until they serve. */
  final void start(UnaryOperator<Application> tracing, List<Integer> ids) throws Exception {
    for (int id : ids) {
      launch(tracing, id);
    }
    for (int id : ids) {
      eventually(() -> checkServing(id));
    }
  }

  /** Starts a node, and returns at once. */
  final ApplicationProcess launch(UnaryOperator<Application> tracing, int id) throws Exception {
    Files.createDirectories(dataOf(id));
    ApplicationProcess process = tracing.apply(prepare(id)).start(configOf(id).toString());
    processes.put(id, process);
    running.add(id);
    return process;
  }

  /** A JVM with no setting of Meshspan or OpenTelemetry, which logs warnings. */
  final Application jvm(String mainClass, List<Path> jars) {
    return testBed
        .server(mainClass)
        .classPath(jars)
        .jvmOptions(
            "-Djava.io.tmpdir=" + directory,
            "-Djava.net.preferIPv4Stack=true",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
  }

  final void stop(int id) throws InterruptedException {
    running.remove(id);
    processes.get(id).terminate();
  }

  final void kill(int id) {
    running.remove(id);
    processes.get(id).kill();
  }

  final void freeze(int id) throws IOException, InterruptedException {
    running.remove(id);
    signal("-STOP", id);
  }

  final void resume(int id) throws IOException, InterruptedException {
    signal("-CONT", id);
    running.add(id);
  }

  private void signal(String signal, int id) throws IOException, InterruptedException {
    String pid = Long.toString(processes.get(id).pid());
    assertThat(new ProcessBuilder("sh", "-c", "kill " + signal + " " + pid).start().waitFor())
        .isZero();
  }

  final List<Integer> running() {
    return new ArrayList<>(running);
  }

  /** The standard error of a node's latest process. */
  final String logOf(int id) {
    return processes.get(id).log();
  }

  /** Writes a few times a second until the cluster is closed. */
  @SuppressWarnings("FutureReturnValueIgnored") // it ends with the executor
  final void startLoad() throws Exception {
    load.scheduleWithFixedDelay(writer(), 0, 200, TimeUnit.MILLISECONDS);
  }

  final Leadership awaitLeader() {
    return await().atMost(TestBed.TIMEOUT).ignoreExceptions().until(this::leadership, any -> true);
  }

  /** Repeats a check until it passes. If it never does, the failure shows the servers' logs. */
  final void eventually(ThrowingRunnable check) {
    try {
      await()
          .atMost(TestBed.TIMEOUT)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(300))
          .ignoreExceptions()
          .untilAsserted(check);
    } catch (RuntimeException e) {
      StringBuilder message = new StringBuilder(String.valueOf(e.getMessage()));
      processes.forEach(
          (id, process) -> {
            String log = process.log();
            message.append("\n--- ").append(nameOf(id)).append('\n');
            message.append(log, Math.max(0, log.length() - 3000), log.length());
          });
      throw new AssertionError(message.toString(), e);
    }
  }

  // --- files and ports

  final Path directory() {
    return directory;
  }

  final Path dataOf(int id) {
    return directory.resolve("data-" + id);
  }

  final Path configOf(int id) {
    return directory.resolve("node-" + id + ".properties");
  }

  /**
   * A free port, the same at each call. It is below the ephemeral range, so that no connection
   * takes it while its server is down.
   */
  final synchronized int port(String purpose, int id) {
    while (!ports.containsKey(purpose + id)) {
      int port = ThreadLocalRandom.current().nextInt(20_000, 32_000);
      if (!ports.containsValue(port) && isFree(port)) {
        ports.put(purpose + id, port);
      }
    }
    return ports.get(purpose + id);
  }

  final String address(String purpose, int id) {
    return "127.0.0.1:" + port(purpose, id);
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public final void close() {
    load.shutdownNow();
    try (testBed) {
      closeClients();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
