package io.meshspan.demo.launcher;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.common.ProgramName;
import io.meshspan.cli.common.StatusLine;
import io.meshspan.cli.common.UserErrorException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A demo: the backend in this process, and the traced system in child processes. */
final class Demo implements AutoCloseable {
  private final DemoSystem system;
  private final int portOffset;
  private final FaultSchedule schedule;
  private final FaultInjector faults;
  private final Queue<String> messages = new ConcurrentLinkedQueue<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private Optional<Backend> backend = Optional.empty();
  private Optional<ControlSocket> control = Optional.empty();
  private OptionalLong allReadyAt = OptionalLong.empty();
  private boolean isClosed; // guarded by this

  Demo(DemoSystem system, DemoDirectory directory, int portOffset, FaultSchedule schedule) {
    this.system = system;
    this.portOffset = portOffset;
    this.schedule = schedule;
    this.faults =
        new FaultInjector(
            new FaultTargets(system), system.faults(), new FaultLog(directory.path()));
  }

  /** A command line for the demo with this port offset, to show to the user. */
  static String commandLine(String arguments, int portOffset) {
    return ProgramName.commandLine(
        arguments + (portOffset == 0 ? "" : " --port-offset " + portOffset));
  }

  /** Starts the backend and all processes. If it throws, {@link #close} stops those that run. */
  synchronized void start(BackendConfig config) {
    if (isClosed) {
      throw new UserErrorException("stopped before the demo had started");
    }
    system.checkPorts();
    backend = Optional.of(Backend.start(config));
    system.start(backend().otlpHttpPort(), messages::add);
    try {
      FaultProtocol protocol = new FaultProtocol(faults, system.faults(), messages::add);
      control = Optional.of(ControlSocket.open(portOffset, protocol::handle));
    } catch (UserErrorException e) {
      messages.add(
          e.getMessage() + " \"" + ProgramName.commandLine("fault") + "\" is not available.");
    }
  }

  private Backend backend() {
    return backend.orElseThrow();
  }

  void printIntroduction(PrintWriter out) {
    system.printIntroduction(out, "http://localhost:" + backend().queryPort());
    out.printf("Press Ctrl-C to stop.%n%n");
  }

  /** Restarts processes and prints the status until the time is up or the demo is closed. */
  void run(PrintWriter out, Duration time) throws InterruptedException {
    StatusLine status = StatusLine.to(out);
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() < end && !closing.await(1, TimeUnit.SECONDS)) {
      for (DemoProcess process : system.processes()) {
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
      status.update(
          system.status(
              "%,d spans · %,d traces"
                  .formatted(backend().spansReceived(), backend().tracesHeld())));
    }
    system.conclusion().ifPresent(status::printMessage);
    status.printMessage(
        "Stopping: "
            + backend().spansReceived()
            + " spans in "
            + backend().tracesHeld()
            + " traces.");
  }

  private void restartIfEnded(DemoProcess process) {
    switch (process.restartIfEnded()) {
      case ENDED ->
          messages.add(
              "%s (pid %d) has ended and will be restarted in %d s"
                  .formatted(process.name(), process.pid(), DemoProcess.RESTART_DELAY.toSeconds()));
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
    if (allReadyAt.isEmpty() && system.processes().stream().allMatch(DemoProcess::isReady)) {
      allReadyAt = OptionalLong.of(System.nanoTime());
    }
    if (allReadyAt.isPresent()) {
      Duration sinceReady = Duration.ofNanos(System.nanoTime() - allReadyAt.getAsLong());
      schedule.next(sinceReady, faults::candidates).ifPresent(this::startScheduled);
    }
  }

  private void startScheduled(Fault fault) {
    try {
      // This thread must not wait for an election: it restarts the nodes that are needed for one.
      messages.add(FaultProtocol.message(faults.start(fault, Duration.ZERO)));
    } catch (UserErrorException e) {
      messages.add("Skipped " + fault.text() + ": " + e.getMessage());
    }
  }

  /**
   * Stops all processes. Idempotent; a second caller waits for the first, since the JVM halts when
   * the shutdown hook returns.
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
    system.close();
    backend.ifPresent(Backend::close);
  }
}
