package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Open incidents whose source falls silent. */
@Tag("slow")
final class SilentSourcesTest {
  private static final int HOUR = 3_600;

  /** An alert that lasts this long after the spans are cut off was not about to end. */
  private static final int MARGIN = 10;

  private final Jvms jvms = new Jvms();

  @TempDir Path data;

  static Stream<String> recordingsOfServers() throws IOException {
    return Recording.ofSystems().stream()
        .map(each -> each.getFileName().toString().replace(".txt", ""))
        .filter(name -> name.matches("(kafka|cassandra|zookeeper|connect)-.*"));
  }

  @ParameterizedTest
  @MethodSource("recordingsOfServers")
  void silenceInTheMiddleOfARecordedFaultResolvesNothingAndFiresAtMostOneAlert(String name)
      throws IOException {
    List<Span> spans = Recording.read(name, Scene.START);
    double end = Arrivals.onTime(spans).end();
    List<Finding> whole = new LiveBackend(spans).runUntil(end).alerts();
    Optional<Finding> longest =
        whole.stream().max(Comparator.comparingDouble(each -> endOf(each, end) - foundAt(each)));
    double cut = longest.map(each -> Math.min(foundAt(each) + 2, end)).orElse(end / 2);
    LiveBackend backend =
        new LiveBackend(spans.stream().filter(each -> Arrivals.endOf(each) <= cut).toList());
    List<Finding> before = backend.runUntil(cut).alerts();
    List<String> stopped =
        spans.stream()
            .filter(each -> each.name().equals("mesh.node_stop"))
            .filter(each -> Math.abs(Arrivals.endOf(each) - cut) < MARGIN)
            .map(each -> ProcessIdentity.of(each.resource()).nodeId())
            .toList();
    List<Long> lasting =
        whole.stream()
            .filter(each -> foundAt(each) <= cut && endOf(each, end + MARGIN) >= cut + MARGIN)
            .filter(each -> each.report().findingKey().nodes().noneMatch(stopped::contains))
            .map(Finding::id)
            .toList();

    List<Finding> after =
        backend.runUntil(cut + 600).restartAt(cut + 630, data).runUntil(cut + 1_800).alerts();

    assertThat(after)
        .as("%s", backend.states())
        .filteredOn(each -> lasting.contains(each.id()))
        .hasSameSizeAs(lasting)
        .allMatch(Finding::isOpen);
    if (spans.stream().anyMatch(each -> each.name().matches("(raft|replication).(ring_)?status"))) {
      assertThat(after).as("%s", backend.states()).anyMatch(Finding::isOpen);
    }
    assertThat(after.stream().map(Finding::incident).distinct())
        .as("%s", backend.states())
        .filteredOn(id -> before.stream().noneMatch(each -> each.incident() == id))
        .hasSizeLessThanOrEqualTo(1);
  }

  private static double foundAt(Finding finding) {
    return Scene.seconds(finding.foundAt());
  }

  private static double endOf(Finding finding, double ifOpen) {
    return finding.isOpen() ? ifOpen : Scene.seconds(finding.until().getAsLong());
  }

  /** A deadlock on store-1 from second 50, of a process that ends at this time. */
  private void deadlockUntil(double end) {
    jvms.run("store-1", 0, end);
    jvms.stall("store-1", "deadlock", 50, end);
    jvms.run("store-2", 0, 2 * HOUR);
    jvms.run("store-3", 0, 2 * HOUR);
  }

  @Test
  void anIncidentStaysOpenWithoutDataAndIsResolvedOnceItsNodeIsBackAndHealthy() {
    deadlockUntil(100);
    jvms.run("store-1", HOUR, 2 * HOUR);
    LiveBackend backend = new LiveBackend(jvms.scene.spans());

    assertThat(backend.runUntil(100).states()).containsExactly("deadlock store-1 open");
    assertThat(backend.runUntil(600).states()).contains("deadlock store-1 open, no data");
    assertThat(backend.restartAt(700, data).runUntil(HOUR).states())
        .contains("deadlock store-1 open, no data");
    assertThat(backend.runUntil(HOUR + 120).states()).contains("deadlock store-1 ended");
  }

  @Test
  void aFaultThatOutlastsAnOutageOfThePipelineIsOneFindingThatIsNeverResolved() {
    deadlockUntil(900);
    jvms.scene.spans().removeIf(span -> Arrivals.endOf(span) > 100 && Arrivals.endOf(span) < 500);
    LiveBackend backend = new LiveBackend(jvms.scene.spans());

    for (int second = 100; second < 900; second++) {
      assertThat(backend.runUntil(second).states().get(0)).startsWith("deadlock store-1 open");
    }
    assertThat(backend.states()).containsExactly("deadlock store-1 open", "no-data store ended");
    assertThat(backend.alerts().get(1).report().notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"40, false", "600, false", "3600, false", "1, true", "600, true"})
  void aConsumerThatStaysStuckIsNotResolvedWhileItsRuleLearnsItAgain(int outage, boolean restarts) {
    SimulatedGroup group = new SimulatedGroup();
    group.healthy(60).run(240 + outage + 400, any -> group.read(100, 0, 1, 3));
    group
        .scene
        .spans()
        .removeIf(it -> Arrivals.endOf(it) > 300 && Arrivals.endOf(it) < 300 + outage);
    LiveBackend backend = new LiveBackend(group.scene.spans()).runUntil(300 + outage - 1);
    if (restarts) {
      backend.restartAt(300 + outage, data);
    }

    for (int second = 300 + outage; second < 690 + outage; second++) {
      assertThat(backend.runUntil(second).states().get(0))
          .as("second %d", second)
          .startsWith("stuck-consumer billing open");
    }
    assertThat(backend.states()).containsOnlyOnce("stuck-consumer billing open");
  }

  @Test
  void aGracefulShutdownIsNoRecovery() {
    deadlockUntil(100);
    jvms.stop("store-1", 101);
    LiveBackend backend = new LiveBackend(jvms.scene.spans());

    assertThat(backend.runUntil(300).states()).containsExactly("deadlock store-1 open, no data");
    assertThat(backend.runUntil(1_100).states()).containsExactly("deadlock store-1 ended, no data");
  }

  @Test
  void forgettingTheNodeClosesItsIncidentsWithoutClaimingARecovery() {
    deadlockUntil(100);
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(600).forget("store-1");

    assertThat(backend.runUntil(605).states())
        .containsExactly("deadlock store-1 ended, no data", "silent store-1 ended, no data");
  }

  @Test
  void failingRequestsStayOpenWhenAllServicesFallSilent() {
    Shop shop = new Shop();
    shop.fail("payments", draft -> draft.failing("declined"), Shop.between(150, 300));
    shop.run(0, 240, 4);
    LiveBackend backend = new LiveBackend(shop.scene.spans()).runUntil(2 * HOUR);

    assertThat(backend.states())
        .containsExactlyInAnyOrder(
            "failing-requests payments open, no data",
            "affected-service web open, no data",
            "no-data payments open",
            "no-data stock open",
            "no-data web open");
  }

  @Test
  void anIncidentIsResolvedOnceItsServiceIsBackAfterARestart() {
    Shop shop = new Shop();
    shop.fail("payments", draft -> draft.failing("declined"), Shop.between(150, 300));
    shop.run(0, 240, 4);
    shop.run(HOUR, HOUR + 400, 4);
    LiveBackend backend = new LiveBackend(shop.scene.spans()).runUntil(600).restartAt(700, data);

    assertThat(backend.runUntil(HOUR - 1).states())
        .contains("failing-requests payments open, no data");
    assertThat(backend.runUntil(HOUR + 390).states()).allMatch(each -> each.endsWith(" ended"));
  }

  @Test
  void anIncidentHasDataAgainOnceItsWatcherIsBack() {
    Scene scene = new Scene();
    SimulatedWatcher watcher = new SimulatedWatcher(scene, "w", 5);
    watcher.healthy(0, 60);
    watcher.misses(60, 200, "k6", "missing");
    watcher.misses(600, 900, "k6", "missing");
    LiveBackend backend = new LiveBackend(scene.spans());

    assertThat(backend.runUntil(590).states()).contains("fenced-broker k6 open, no data");
    assertThat(backend.runUntil(890).states())
        .containsOnlyOnce("fenced-broker k6 open", "lost-cluster mesh ended");
  }

  @Test
  void aClusterWhoseWatcherDiesStaysLostAcrossARestartUntilItIsForgotten() {
    Scene scene = new Scene();
    SimulatedWatcher watcher = new SimulatedWatcher(scene, "w", 5);
    watcher.healthy(0, 60);
    watcher.misses(60, 200, "k6", "missing");
    LiveBackend backend = new LiveBackend(scene.spans()).runUntil(200);
    List<String> open = backend.states();

    assertThat(open).isNotEmpty().allMatch(each -> each.endsWith(" open"));
    assertThat(
            backend.runUntil(2 * HOUR).restartAt(2 * HOUR + 60, data).runUntil(4 * HOUR).states())
        .containsExactlyElementsOf(
            Stream.concat(
                    open.stream().map(each -> each + ", no data"),
                    Stream.of("lost-cluster mesh open"))
                .toList());
    assertThat(backend.forget("mesh").runUntil(4 * HOUR + 30).alerts()).noneMatch(Finding::isOpen);
  }

  @Test
  void aRestoredAlertOfAWatchedClusterEndsOnceItsBrokerIsSeenAgain() {
    Scene scene = new Scene();
    SimulatedWatcher watcher = new SimulatedWatcher(scene, "w", 5);
    watcher.healthy(0, 60);
    watcher.misses(60, 200, "k6", "missing");
    watcher.healthy(210, 600);
    LiveBackend backend = new LiveBackend(scene.spans()).runUntil(200).restartAt(205, data);

    assertThat(backend.runUntil(209).states()).contains("fenced-broker k6 open");
    assertThat(backend.runUntil(275).alerts()).noneMatch(Finding::isOpen);
  }

  @Test
  void aWatcherThatReturnsAfterARestartEndsTheAlertAboutItsClusterAtOnce() {
    Scene scene = new Scene();
    SimulatedWatcher watcher = new SimulatedWatcher(scene, "w", 5);
    watcher.healthy(0, 60);
    watcher.healthy(620, 700);
    LiveBackend backend = new LiveBackend(scene.spans()).runUntil(600).restartAt(610, data);

    assertThat(backend.runUntil(619).states()).containsExactly("lost-cluster mesh open");
    assertThat(backend.runUntil(622).states()).containsExactly("lost-cluster mesh ended");
  }

  @Test
  void forgettingALostClusterRightAfterARestartClosesItsAlertAtOnce() {
    Scene scene = new Scene();
    new SimulatedWatcher(scene, "w", 5).healthy(0, 60);
    LiveBackend backend = new LiveBackend(scene.spans()).runUntil(600);

    assertThat(backend.states()).containsExactly("lost-cluster mesh open");
    assertThat(backend.restartAt(610, data).forget("mesh").states())
        .containsExactly("lost-cluster mesh ended, no data");
  }
}
