package io.meshspan.cli.demo;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Ports;
import io.meshspan.cli.command.ProgramName;
import io.meshspan.cli.command.UserErrorException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A running demo: the backend in this process, and child processes for nodes and identity. */
final class Demo implements AutoCloseable {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  // Usually a second or two, but a minute on a busy or emulated machine.
  private static final Duration IDENTITY_TIMEOUT = Duration.ofMinutes(2);

  private final Plan plan;
  private final Backend backend;
  private final MeshProcess identity;
  private final List<MeshProcess> nodes = new CopyOnWriteArrayList<>();
  private final FaultInjector faults;
  private final Queue<String> messages = new ConcurrentLinkedQueue<>();
  private Optional<ControlSocket> control = Optional.empty();
  private OptionalLong allReadyAt = OptionalLong.empty();
  private final CountDownLatch closing = new CountDownLatch(1);
  private boolean isClosed; // guarded by this

  private Demo(Plan plan, Backend backend) {
    this.plan = plan;
    this.backend = backend;
    this.identity = MeshLauncher.identityService(plan);
    this.faults =
        new FaultInjector(new FaultTargets(nodes), identity, new FaultLog(plan.directory().path()));
  }

  /**
   * The options of a demo.
   *
   * @param jar the reference mesh
   * @param directory for logs and state of the nodes
   * @param ebpf value of {@code --ebpf}
   * @param rate messages and transactions a second in the whole mesh; empty for the nodes' default
   */
  record Plan(
      Path jar,
      int nodes,
      DemoDirectory directory,
      int portOffset,
      Duration svidLifetime,
      String ebpf,
      Optional<Integer> rate,
      boolean hasMetrics,
      FaultSchedule faults) {}

  /** Starts all processes. If one fails, stops the others and throws. */
  static Demo start(Plan plan) {
    NodePorts.checkFree(plan.nodes(), plan.portOffset(), plan.hasMetrics());
    Backend backend = Backend.start(BackendConfig.on(Ports.withOffset(plan.portOffset())));
    Demo demo = new Demo(plan, backend);
    try {
      demo.startProcesses();
      return demo;
    } catch (RuntimeException e) {
      demo.close();
      throw e;
    }
  }

  private void startProcesses() {
    identity.start();
    try {
      identity.awaitReady(IDENTITY_TIMEOUT);
    } catch (UserErrorException e) {
      plan.directory().keep(); // the message refers to a log in it
      throw e;
    }
    for (int i = 1; i <= plan.nodes(); i++) {
      MeshProcess node =
          MeshLauncher.node(i, identity.endpointOf("node-" + i), plan, backend.otlpHttpPort());
      nodes.add(node);
      node.start();
    }
    try {
      FaultProtocol protocol = new FaultProtocol(faults, messages::add);
      control = Optional.of(ControlSocket.open(plan.portOffset(), protocol::handle));
    } catch (UserErrorException e) {
      messages.add(
          e.getMessage() + " \"" + ProgramName.commandLine("fault") + "\" is not available.");
    }
  }

  void printIntroduction(PrintWriter out) {
    String page = "http://localhost:" + backend.queryPort();
    out.printf("Meshspan demo: %d nodes, each in its own process, and the page.%n%n", nodes.size());
    out.printf("  Page        %s%n", page);
    out.printf("  Jaeger API  %s/api/services%n", page);
    if (plan.hasMetrics()) {
      out.printf(
          "  Metrics     http://localhost:%d/metrics for node-1, the next port for node-2, …%n",
          NodePorts.metrics(1, plan.portOffset()));
    }
    out.printf(
        "  Node logs   %s%s%n%n",
        plan.directory().path().resolve("node-1").resolve("node.log"),
        plan.directory().isTemporary() ? " (deleted at the end; --data DIR keeps them)" : "");
    out.printf(
        """
        Traces to look at:
          Leader elections            %1$s/traces?operation=raft.leader_election
          Messages over several hops  %1$s/traces?operation=mesh.message_forward
          Merges of replicated data   %1$s/traces?operation=crdt.merge
          Mutual TLS handshakes       %1$s/traces?operation=spiffe.mtls_handshake
          Contract calls              %1$s/traces?operation=contract.call
          Executed proposals          %1$s/traces?operation=dao.proposal_execute
          Federated learning          %1$s/traces?operation=fl.aggregation
          Self-management             %1$s/traces?operation=mape_k.cycle

        """,
        page);
    out.printf(
        "To inject a fault, run \"%s%s\". The other nodes elect a new leader, and the killed node"
            + " restarts.%n",
        ProgramName.commandLine("fault start kill leader"),
        plan.portOffset() == 0 ? "" : " --port-offset " + plan.portOffset());
    out.printf("Press Ctrl-C to stop.%n%n");
    out.flush();
  }

  /** Restarts processes and prints the status until the time is up or the demo is closed. */
  void run(PrintWriter out, Duration time) throws InterruptedException {
    StatusLine status = StatusLine.to(out);
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() < end && !closing.await(1, TimeUnit.SECONDS)) {
      for (MeshProcess process : processes()) {
        if (closing.getCount() > 0) {
          restartIfEnded(process);
        }
      }
      if (closing.getCount() > 0) {
        updateFaults();
      }
      for (String message = messages.poll(); message != null; message = messages.poll()) {
        status.printMessage(message);
      }
      status.update(summary());
    }
    NodeStatus.Forecasts.average(statuses())
        .ifPresent(
            forecasts ->
                status.printMessage(
                    String.format(
                        "Learning: in the last minute, the error of latency forecasts was %.2f ms"
                            + " with the model of %d rounds, and %.2f ms with a moving average.",
                        forecasts.modelErrorMillis(),
                        forecasts.rounds(),
                        forecasts.averageErrorMillis())));
    status.printMessage(
        "Stopping: " + backend.spansReceived() + " spans in " + backend.tracesHeld() + " traces.");
  }

  private List<MeshProcess> processes() {
    return Stream.concat(nodes.stream(), Stream.of(identity)).toList();
  }

  private void restartIfEnded(MeshProcess process) {
    switch (process.restartIfEnded()) {
      case ENDED ->
          messages.add(
              "%s (pid %d) has ended and will be restarted in %d s"
                  .formatted(process.name(), process.pid(), MeshProcess.RESTART_DELAY.toSeconds()));
      case RESTARTED -> messages.add(process.name() + " was restarted as pid " + process.pid());
      case NONE -> {}
    }
  }

  private void updateFaults() {
    for (FaultInjector.ActiveFault expired : faults.expired(Instant.now())) {
      try {
        messages.add(FaultProtocol.endMessage(faults.stop(expired.number())));
      } catch (UserErrorException e) {
        messages.add(e.getMessage()); // it has just been stopped, or the log is not writable
      }
    }
    if (allReadyAt.isEmpty() && nodes.stream().allMatch(MeshProcess::isReady)) {
      allReadyAt = OptionalLong.of(System.nanoTime());
    }
    if (allReadyAt.isPresent()) {
      Duration sinceReady = Duration.ofNanos(System.nanoTime() - allReadyAt.getAsLong());
      plan.faults().next(sinceReady, faults::candidates).ifPresent(this::startScheduled);
    }
  }

  private void startScheduled(Fault fault) {
    try {
      messages.add(FaultProtocol.message(faults.start(fault)));
    } catch (UserErrorException e) {
      messages.add("Skipped " + fault.text() + ": " + e.getMessage());
    }
  }

  private String summary() {
    long ready = nodes.stream().filter(MeshProcess::isReady).count();
    String leader =
        MeshProcess.leaderOf(nodes)
            .map(
                node ->
                    "leader %s (pid %d) in term %d"
                        .formatted(node.name(), node.pid(), node.status().term()))
            .orElse("no leader yet");
    String forecasts =
        NodeStatus.Forecasts.average(statuses())
            .map(
                each ->
                    " · forecast error %.1f ms, %.1f without learning"
                        .formatted(each.modelErrorMillis(), each.averageErrorMillis()))
            .orElse("");
    return String.format(
        "%d/%d nodes up · %s · %,d spans · %,d traces%s",
        ready, nodes.size(), leader, backend.spansReceived(), backend.tracesHeld(), forecasts);
  }

  private List<NodeStatus> statuses() {
    return nodes.stream().map(MeshProcess::status).toList();
  }

  /**
   * Stops all processes and kills those that do not end within 5 s. Idempotent; a second caller
   * waits for the first, since the JVM halts when the shutdown hook returns.
   */
  @Override
  public synchronized void close() {
    closing.countDown();
    if (isClosed) {
      return;
    }
    isClosed = true;
    control.ifPresent(ControlSocket::close);
    faults.stopAll();
    nodes.forEach(MeshProcess::stop);
    long end = System.nanoTime() + STOP_TIMEOUT.toNanos();
    nodes.forEach(node -> node.awaitEnd(Duration.ofNanos(Math.max(1, end - System.nanoTime()))));
    identity.stop();
    identity.awaitEnd(STOP_TIMEOUT);
    backend.close();
  }
}
