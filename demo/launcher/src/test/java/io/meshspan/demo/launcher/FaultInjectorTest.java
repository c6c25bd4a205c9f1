package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the node is cat")
final class FaultInjectorTest {
  private static final Fault KILL_LEADER =
      Fault.withDefaults(FaultKind.KILL, Fault.LEADER, Duration.ofSeconds(20));

  @AutoClose private final OneNode system = new OneNode();
  private FaultInjector faults;

  @BeforeEach
  void start(@TempDir Path folder) {
    system.start(0, message -> {});
    faults = new FaultInjector(new FaultTargets(system), system.faults(), new FaultLog(folder));
  }

  @Test
  void aCommandWaitsUntilALeaderIsElectedAndUp() {
    FaultProtocol protocol = new FaultProtocol(faults, system.faults(), message -> {});
    CompletableFuture<List<String>> response =
        CompletableFuture.supplyAsync(
            () -> protocol.handle(FaultProtocol.startRequest(KILL_LEADER)));

    await().forever().until(() -> system.polls.get() > 0 || response.isDone());
    assertThat(faults.active()).as("other faults can end meanwhile").isEmpty();
    system.isElected = true;
    int polls = system.polls.get();
    await().forever().until(() -> system.polls.get() > polls + 1 || response.isDone());
    system.node.markReady();

    assertThat(response.join().get(0)).startsWith("Fault 1: kill node-1");
    assertThat(system.node.process().onExit().join().exitValue()).isNotZero();
  }

  @Test
  void withoutAnElectionTheWaitEndsWithAdvice() {
    assertThatThrownBy(() -> faults.start(KILL_LEADER, Duration.ofMillis(1)))
        .hasMessageContaining("There is no leader; end the faults");
    assertThat(system.node.isAlive()).isTrue();
  }

  /** A process that leads when the test says so. */
  private static final class OneNode implements DemoSystem {
    final AtomicInteger polls = new AtomicInteger();
    volatile boolean isElected;
    final DemoProcess node =
        new DemoProcess("node-1") {
          @Override
          Process launch() throws IOException {
            return new ProcessBuilder("cat").start();
          }

          @Override
          String logs() {
            return "";
          }
        };

    @Override
    public Optional<Leader> leader() {
      Optional<Leader> leader = isElected ? Optional.of(new Leader(node, 1)) : Optional.empty();
      polls.incrementAndGet();
      return leader;
    }

    @Override
    public void start(int otlpHttpPort, Consumer<String> messages) {
      node.start();
    }

    @Override
    public List<DemoProcess> nodes() {
      return List.of(node);
    }

    @Override
    public List<DemoProcess> processes() {
      return nodes();
    }

    @Override
    public FaultEffects faults() {
      return new KafkaFaults(null); // a kill needs no cluster
    }

    @Override
    public void close() {
      node.stop();
    }

    @Override
    public void checkPorts() {}

    @Override
    public Set<String> links() {
      return Set.of();
    }

    @Override
    public void printIntroduction(PrintWriter out, String page) {}

    @Override
    public String status(String received) {
      return received;
    }

    @Override
    public Optional<String> conclusion() {
      return Optional.empty();
    }
  }
}
