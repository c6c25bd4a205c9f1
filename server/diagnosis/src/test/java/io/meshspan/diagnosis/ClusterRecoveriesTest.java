package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What ends the findings about brokers, consensus groups, disks and consumer groups. */
@Tag("slow")
final class ClusterRecoveriesTest {
  private static final List<String> OTHERS = List.of("k1", "k2", "k3", "k4");

  private final Servers servers = new Servers("kraft");
  private final Scene scene = servers.scene;
  private final SimulatedGroup group = new SimulatedGroup();
  private LiveBackend backend;

  @TempDir Path data;

  private void start(Scene spans) {
    backend = new LiveBackend(spans.spans());
  }

  private List<Finding> alertsAt(int second, String kind) {
    return backend.runUntil(second).alerts().stream()
        .filter(each -> each.report().kind().equals(kind))
        .toList();
  }

  /** Asserts that a kind has had one alert, and its phase. */
  private void expect(int second, String kind, String phase) {
    assertThat(alertsAt(second, kind))
        .extracting(each -> each.state().phase().name())
        .as("%s at %d s: %s", kind, second, backend.states())
        .containsExactly(phase);
  }

  private void restartAt(int second) {
    backend.runUntil(second - 5).restartAt(second, data);
  }

  private void accept(int second, String kind) {
    backend.diagnosis().accept(alertsAt(second, kind).get(0).report().findingKey(), "ann");
  }

  private void heartbeats(String node, int to) {
    for (int at = 0; at < to; at += 5) {
      scene.span(node, "runtime.status", at).with("runtime.status.period", 5).add();
    }
  }

  private void brokerChange(String broker, String state, int at) {
    scene
        .span("k1", "replication.broker_change", at)
        .with("replication.broker.id", broker)
        .with("replication.broker.state", state)
        .add();
  }

  private void slowFlushes(int from, int to, double seconds) {
    servers.during(from, to, "k2", "raft.log_flush", (span, any) -> span.lasting(seconds));
  }

  @Test
  void heartbeatsDoNotShowThatAGroupHasALeader() {
    for (String node : Servers.ALL) {
      servers.leaderless(40, 80, node);
      servers.silent(80, 300, node);
      heartbeats(node, 320);
    }
    start(servers.run(320));

    expect(295, "no-leader", "UNVERIFIED");
    expect(310, "no-leader", "RESOLVED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGroupThatReturnsWithALeaderIsResolved(boolean restarts) {
    for (String node : Servers.ALL) {
      servers.leaderless(40, 80, node);
      servers.silent(80, 125, node);
    }
    start(servers.run(160));
    if (restarts) {
      restartAt(100);
    }

    expect(155, "no-leader", "RESOLVED");
  }

  @Test
  void aServerLacksItsLeaderUntilItReportsOne() {
    servers.leaderless(40, 200, "k5");
    servers.stopped(80, 120, "k5");
    start(servers.run(210));
    restartAt(150);

    expect(195, "lost-leader", "FIRING");
    expect(205, "lost-leader", "RESOLVED");
  }

  @Test
  void onlyTheLeaderShowsThatItsLogAdvances() {
    servers.during(
        40, 80, "k1", "raft.status", (span, second) -> span.with("raft.commit.wait_time", second));
    servers.during(80, 200, "k1", "raft.status", (span, any) -> null);
    start(servers.run(270));

    expect(195, "stalled-log", "UNVERIFIED");
    expect(269, "stalled-log", "RESOLVED");
  }

  @Test
  void aBrokerStaysFencedWhenASecondCrashStopsTheReports() {
    servers.silent(40, 230, "k5");
    servers.silent(80, 200, "k4");
    List.of("k1", "k2", "k3").forEach(node -> servers.leaderless(80, 200, node));
    List.of(50, 60, 70, 205, 215, 225).forEach(at -> brokerChange("k5", "fenced", at));
    brokerChange("k5", "starting", 231);
    brokerChange("k5", "active", 240);
    start(servers.run(250));

    assertThat(alertsAt(238, "fenced-broker")).singleElement().matches(Finding::isOpen);
    expect(245, "fenced-broker", "RESOLVED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"k5", "k9"})
  void aBrokerThatReturnsWhileTheBackendIsDownIsResolved(String broker) {
    brokerChange(broker, "fenced", 40);
    servers.outOfSync(40, 57, "k2", "fenced", broker);
    start(servers.run(170));
    restartAt(60);

    expect(169, "fenced-broker", "RESOLVED");
  }

  @Test
  void otherLeadersDoNotShowThatAFollowerIsInSync() {
    servers.outOfSync(40, 200, "k2", "active", "k5");
    servers.during(80, 200, "k2", "replication.status", (span, any) -> null);
    start(servers.run(210));

    expect(195, "out-of-sync", "UNVERIFIED");
    expect(205, "out-of-sync", "RESOLVED");
  }

  @Test
  void rareFlapsAreOneFindingAcrossARestart() {
    List.of(40, 130, 220, 350).forEach(at -> servers.outOfSync(at, at + 5, "k2", "active", "k5"));
    start(servers.run(560));
    restartAt(240);

    expect(500, "flapping-in-sync", "FIRING");
    expect(559, "flapping-in-sync", "RESOLVED");
  }

  @Test
  void brokersWithStaleMetadataDoNotShowThatPartitionsAreOnline() {
    for (String node : Servers.ALL) {
      servers.during(
          40,
          80,
          node,
          "replication.status",
          (span, any) -> span.with("replication.partitions.offline", 2));
      servers.leaderless(79, 160, node);
    }
    start(servers.run(170));

    expect(155, "offline-partitions", "UNVERIFIED");
    expect(165, "offline-partitions", "RESOLVED");
  }

  @Test
  void aWatchersFindingsOutlastItsOutageAndARestart() {
    SimulatedWatcher watcher = new SimulatedWatcher(scene, "a", 5);
    watcher.misses(0, 60, "k6", "missing", "offline", "below_minimum");
    watcher.disconnected(60, 400);
    watcher.healthy(400, 440);
    start(scene);
    restartAt(150);

    assertThat(backend.runUntil(395).alerts()).hasSize(5).allMatch(Finding::isOpen);
    assertThat(backend.runUntil(435).states()).hasSize(5).allMatch(each -> each.endsWith("ended"));
  }

  @Test
  void aSlowDiskIsNotLearnedAfterARestart() {
    slowFlushes(40, 300, 0.3);
    OTHERS.stream()
        .filter(node -> !node.equals("k2"))
        .forEach(node -> servers.during(90, 330, node, "raft.log_flush", (span, any) -> null));
    start(servers.run(330));
    restartAt(100);

    expect(295, "slow-disk", "FIRING");
    expect(320, "slow-disk", "RESOLVED");
  }

  @Test
  void anAcceptedDiskAlertsOnlyIfItGetsSlower() {
    slowFlushes(40, 200, 0.15);
    slowFlushes(200, 230, 0.45);
    start(servers.run(230));
    accept(70, "slow-disk");
    restartAt(120);

    expect(195, "slow-disk", "ACCEPTED");
    assertThat(alertsAt(225, "slow-disk")).hasSize(2);
  }

  @Test
  void aFailedDirectoryNeedsAStatusOfTheDisks() {
    scene
        .span("k2", "mesh.disk_status", 30)
        .with("mesh.disk.directory", "/a")
        .with("mesh.disk.error", "I/O error")
        .add();
    for (int at = 400; at < 480; at += 5) {
      scene.span("k2", "mesh.disk_status", at).with("mesh.disk.directory", "/b").add();
    }
    start(servers.run(480));
    expect(190, "failed-disk", "FIRING");
    restartAt(200);

    expect(395, "failed-disk", "UNVERIFIED");
    expect(475, "failed-disk", "RESOLVED");
  }

  @Test
  void aDiskThatIsFullHasNotRecovered() {
    for (int at = 0; at < 420; at += 5) {
      scene
          .span("k2", "mesh.disk_status", at)
          .with("mesh.disk.directory", "/a")
          .with("mesh.disk.size", 1000)
          .with("mesh.disk.free", at < 300 ? Math.max(0, 600 - 10 * at) : 600)
          .add();
    }
    start(servers.run(420));

    expect(295, "filling-disk", "FIRING");
    expect(415, "filling-disk", "RESOLVED");
  }

  @Test
  void onlyANewCertificateEndsItsFinding() {
    for (int at : List.of(20, 30, 420)) {
      scene
          .span("k2", "mesh.certificate_status", at)
          .with("mesh.certificate.lifetime", 30_000_000)
          .with("mesh.certificate.remaining", at < 400 ? 3600 : 30_000_000)
          .add();
    }
    start(servers.run(430));

    expect(415, "expiring-certificate", "UNVERIFIED");
    expect(425, "expiring-certificate", "RESOLVED");
  }

  @Test
  void aGroupStaysEmptyAfterADay() {
    group.healthy(120).absent(300);
    group.second += 24 * 3600 - 600;
    group.absent(600).healthy(20);
    start(group.scene);

    expect(group.second - 25, "empty-group", "FIRING");
    expect(group.second, "empty-group", "RESOLVED");
  }

  @Test
  void aGroupMayBeAcceptedAsEmpty() {
    start(group.healthy(120).absent(400).scene);
    accept(300, "empty-group");

    expect(515, "empty-group", "ACCEPTED");
  }

  @Test
  void theFindingOfADeletedGroupClosesWithoutData() {
    group.healthy(120).absent(400);
    group
        .scene
        .spans()
        .removeIf(it -> it.name().equals("consumer_group.status") && Arrivals.endOf(it) > 300);
    start(group.scene);

    expect(410, "empty-group", "CLOSED_WITHOUT_DATA");
  }

  @Test
  void aConsumerThatIsStoppedWhileItIsStuckHasNotRecovered() {
    start(
        group.healthy(60).run(200, any -> group.read(100, 0, 1, 3)).absent(300).healthy(20).scene);

    expect(555, "stuck-consumer", "FIRING");
    expect(579, "stuck-consumer", "RESOLVED");
  }

  private void read(int seconds, int recordsPerSecond) {
    group.run(seconds, any -> group.read(recordsPerSecond, 0, 1, 2, 3));
  }

  @Test
  void aLagEndsOnceItShrinksAndNotWhenItStopsGrowing() {
    group.healthy(60);
    read(300, 2);
    read(600, 10);
    read(120, 13);
    start(group.scene);
    restartAt(500);

    expect(955, "lagging-group", "FIRING");
    expect(1075, "lagging-group", "RESOLVED");
  }

  @Test
  void anAcceptedLagAlertsAgainOnceItHasDoubled() {
    group.healthy(60);
    read(700, 2);
    start(group.scene);
    accept(300, "lagging-group");

    expect(500, "lagging-group", "ACCEPTED");
    assertThat(alertsAt(755, "lagging-group")).hasSize(2);
  }

  @Test
  void aSlowRebalanceStormIsOneFindingAcrossARestart() {
    for (int i = 0; i < 5; i++) {
      group.healthy(150).change("a", "a" + i, "poll_timeout", 1);
    }
    start(group.healthy(360).scene);
    restartAt(470);

    expect(1000, "rebalance-storm", "FIRING");
    expect(1105, "rebalance-storm", "RESOLVED");
  }
}
