package io.meshspan.mesh.consensus;

import static io.meshspan.mesh.consensus.RaftGroupUnderTest.NODES;
import static io.meshspan.mesh.consensus.RaftGroupUnderTest.SNAPSHOT_EVERY;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Restarts and partitions of a Raft group. Each test has its own group. */
@Tag("cluster")
class ReplicatedSettingsTest {
  @RegisterExtension
  static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

  @TempDir Path data;
  private RaftGroupUnderTest group;
  private Map<NodeId, ReplicatedSettings> running;

  @BeforeEach
  void start() throws IOException {
    group = new RaftGroupUnderTest(data, Meshspan.of(TELEMETRY.getOpenTelemetry()));
    running = group.running;
  }

  @AfterEach
  void stop() throws IOException {
    group.close();
  }

  @Test
  void aWriteReachesAllNodesAndSurvivesARestart() throws Exception {
    for (NodeId node : NODES) {
      running.get(node).write("seen." + node, "yes").get(30, SECONDS);
    }
    Map<String, String> all =
        Map.of("seen.node-1", "yes", "seen.node-2", "yes", "seen.node-3", "yes");
    for (NodeId node : NODES) {
      await().atMost(30, SECONDS).until(() -> running.get(node).all().equals(all));
    }
    assertThat(running.values())
        .as("one of them leads")
        .filteredOn(settings -> settings.state().isLeader())
        .hasSize(1);

    NodeId away = NODES.get(2);
    running.get(away).close();
    running.get(NODES.get(0)).write("route.loss_weight", "2").get(30, SECONDS);
    group.start(away);
    await()
        .atMost(30, SECONDS)
        .untilAsserted(
            () ->
                assertThat(running.get(away).all())
                    .containsAllEntriesOf(all)
                    .containsEntry("route.loss_weight", "2"));
    assertThat(running.get(away).state().leader()).isPresent();
  }

  @Test
  void aNodeThatIsTooFarBehindInstallsASnapshotOfTheLeader() throws Exception {
    Map<String, String> all = new TreeMap<>();
    for (int i = 0; i < 4 * SNAPSHOT_EVERY; i++) {
      if (i % SNAPSHOT_EVERY == 0) {
        await().atMost(60, SECONDS).ignoreExceptions().until(this::handOver);
      }
      all.put("setting " + i, "value " + i);
      running.get(NODES.get(0)).write("setting " + i, "value " + i).get(30, SECONDS);
    }
    await().atMost(30, SECONDS).until(() -> NODES.stream().noneMatch(this::hasFirstEntry));

    NodeId first = leader();
    NodeId away = othersThan(first).iterator().next();
    running.get(away).close();
    // Leadership goes to the peer that is furthest, which must not seem to be the emptied one.
    all.put("last", "value");
    running.get(first).write("last", "value").get(30, SECONDS);
    try (Stream<Path> files = Files.walk(data.resolve(away.toString()))) {
      files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    }
    group.start(away);
    // A leader that remembers how far a node was does not believe that it lost everything.
    await().atMost(60, SECONDS).ignoreExceptions().until(this::handOver);
    await()
        .atMost(60, SECONDS)
        .untilAsserted(() -> assertThat(running.get(away).all()).isEqualTo(all));
    running.get(away).close();
    group.start(away);
    assertThat(running.get(away).all()).as("without reading the log").hasSizeGreaterThan(20);
  }

  /** A new term begins a new file of the log: only whole files are deleted. */
  private boolean handOver() throws IOException {
    running.get(leader()).transferLeadership();
    return true;
  }

  private boolean hasFirstEntry(NodeId node) {
    try (Stream<Path> files = Files.walk(data.resolve(node.toString()))) {
      return files.anyMatch(
          file -> file.getFileName().toString().matches("log_(0-|inprogress_0).*"));
    } catch (IOException | UncheckedIOException e) {
      return true; // Ratis deletes files meanwhile
    }
  }

  @Test
  void aPartitionedLeaderStepsDownAndCatchesUpAfterwards() throws Exception {
    NodeId alone = leader();
    for (NodeId node : NODES) {
      Set<NodeId> beyond = node.equals(alone) ? othersThan(alone) : Set.of(alone);
      running.get(node).injectFault(new RaftFault(beyond, Set.of(), Duration.ZERO, ""));
    }
    NodeId near = othersThan(alone).iterator().next();
    await().atMost(60, SECONDS).until(() -> running.get(alone).state().leader().isEmpty());
    CompletableFuture<Long> inVain = running.get(alone).write("b", "2");
    running.get(near).write("a", "1").get(60, SECONDS);
    assertThat(running.get(alone).all()).as("on the other side").isEmpty();
    assertThat(inVain).as("its writes reach nobody either").isNotDone();

    running.values().forEach(settings -> settings.injectFault(RaftFault.NONE));
    await()
        .atMost(60, SECONDS)
        .untilAsserted(() -> assertThat(running.get(alone).all()).containsEntry("a", "1"));
  }

  @Test
  void aDeposedLeaderReadsTheLatestWriteAlthoughItsReplicaIsStale() throws Exception {
    RegisterState empty = running.get(leader()).readRegister().get(60, SECONDS);
    assertThat(empty.value()).isEmpty();
    assertThat(empty.version()).isZero();

    NodeId alone = leader();
    for (NodeId node : NODES) {
      Set<NodeId> beyond = node.equals(alone) ? othersThan(alone) : Set.of(alone);
      running.get(node).injectFault(new RaftFault(beyond, Set.of(), Duration.ZERO, ""));
    }
    NodeId near = othersThan(alone).iterator().next();
    RegisterState written = running.get(near).writeRegister("a b").get(60, SECONDS);
    assertThat(written.version()).isPositive();
    assertThat(written.server()).isNotEqualTo(alone.toString());
    CompletableFuture<RegisterState> read = running.get(alone).readRegister();
    assertThat(running.get(alone).localRegister())
        .isEqualTo(new RegisterState(0, Optional.empty(), alone.toString()));

    running.values().forEach(settings -> settings.injectFault(RaftFault.NONE));
    assertThat(read.get(60, SECONDS).value()).contains("a b");
    assertThat(read.get().version()).isEqualTo(written.version());
  }

  @Test
  void aPartitionedLeaderReplacesItsUnreplicatedFirstEntry() throws Exception {
    NodeId unheard = NODES.get(0);
    for (NodeId node : othersThan(unheard)) {
      Set<NodeId> rivals =
          othersThan(node).stream().filter(other -> !other.equals(unheard)).collect(toSet());
      running.get(node).injectFault(new RaftFault(Set.of(), rivals, Duration.ZERO, ""));
    }
    running
        .get(unheard)
        .injectFault(new RaftFault(othersThan(unheard), Set.of(), Duration.ZERO, ""));
    await().atMost(60, SECONDS).until(() -> running.get(unheard).state().isLeader());

    for (NodeId node : othersThan(unheard)) {
      running.get(node).injectFault(new RaftFault(Set.of(unheard), Set.of(), Duration.ZERO, ""));
    }
    running.get(NODES.get(1)).write("a", "1").get(60, SECONDS);
    running.values().forEach(settings -> settings.injectFault(RaftFault.NONE));
    await()
        .atMost(60, SECONDS)
        .untilAsserted(() -> assertThat(running.get(unheard).all()).containsEntry("a", "1"));
  }

  @Test
  @Tag("soak")
  void writesWorkAgainAfterALongTimeWithoutALeader() throws Exception {
    NodeId one = NODES.get(0);
    running.get(one).write("before", "1").get(60, TimeUnit.SECONDS);
    running.forEach(
        (node, settings) ->
            settings.injectFault(new RaftFault(Set.of(), othersThan(node), Duration.ZERO, "")));
    assertThat(running.get(one).write("meanwhile", "2")).failsWithin(Duration.ofMinutes(2));
    running.values().forEach(settings -> settings.injectFault(RaftFault.NONE));
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> running.get(one).write("after", "3").get(30, TimeUnit.SECONDS) > 0);
  }

  private NodeId leader() {
    return await()
        .atMost(60, SECONDS)
        .until(
            () -> NODES.stream().filter(node -> running.get(node).state().isLeader()).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static Set<NodeId> othersThan(NodeId one) {
    return NODES.stream().filter(node -> !node.equals(one)).collect(toSet());
  }
}
