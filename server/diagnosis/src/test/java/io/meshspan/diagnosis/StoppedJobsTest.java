package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.store.model.SpanKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StoppedJobsTest {
  private final Jvms jvms = Jvms.ofReplicas();

  @TempDir Path data;

  private void runs(String node, double period, double from, double to) {
    for (double at = from; at < to; at += period) {
      jvms.scene.span(node, "Shipments.dispatch", at).lasting(0.05).add();
    }
  }

  private List<Finding> alerts() {
    return jvms.scene.findings().stream().filter(each -> !each.report().isHint()).toList();
  }

  @Test
  void aJobThatStopsAlertsUntilItRunsAgain() {
    jvms.run("store-1", 0, 600);
    runs("store-1", 2, 10, 200);
    runs("store-1", 2, 300, 600);

    Finding alert = jvms.only("stopped-job store");
    assertThat(Scene.seconds(alert.foundAt())).isBetween(243.0, 252.0);
    assertThat(Scene.seconds(alert.until().orElseThrow())).isBetween(295.0, 305.0);
    assertThat(alert.report().sentence())
        .matches(
            "`Shipments.dispatch` on store has not completed for .*; its longest interval was 2.0 s.");
  }

  @ParameterizedTest
  @CsvSource({
    "SELECT orders, timer-1, '', true",
    "SELECT orders, timer-1, SELECT queue, false",
    "INSERT orders, timer-1, '', false",
    "SELECT shop, Pool Cleaner, '', false"
  })
  void anUntracedJobIsKnownByTheReadWithWhichItBegins(
      String call, String thread, String before, boolean isHarm) {
    jvms.run("store-1", 0, 400);
    for (int at = 10; at < 400; at += 2) {
      if (!before.isEmpty()) {
        jvms.scene
            .span("store-1", before, at)
            .as(SpanKind.CLIENT)
            .with("thread.name", thread)
            .add();
      }
      if (at < 200) {
        jvms.scene
            .span("store-1", call, at + 0.1)
            .as(SpanKind.CLIENT)
            .with("thread.name", thread)
            .add();
      }
    }

    assertThat(Scene.names(alerts())).isEqualTo(isHarm ? List.of("stopped-job store") : List.of());
  }

  @Test
  void aJobThatFailsWhileItsNodeHasNoLeaderBelongsToThatIncident() {
    GroupMembers group = new GroupMembers();
    group.start("store", "abc");
    group.raft(0, 200, "orders", "abc", 1, "a");
    group.raft(200, 400, "orders", "abc", 1, "");
    for (int at = 10; at < 200; at += 2) {
      group.scene.span("c", "Shipments.dispatch", at).lasting(0.05).add();
    }
    group.scene.span("c", "Shipments.dispatch", 200).lasting(5).failing("no leader").add();

    assertThat(group.incidents()).singleElement().asString().matches("no-leader .* < stopped-job");
    assertThat(group.only("stopped-job").report().sentence()).contains("Its last run failed");
  }

  @Test
  void anOutageDoesNotBecomeTheBaseline() {
    jvms.run("store-1", 0, 600);
    runs("store-1", 2, 10, 200);
    runs("store-1", 2, 300, 450);

    assertThat(alerts()).hasSize(2);
  }

  @Test
  void aJobThatKeepsFailingAlertsWithItsError() {
    jvms.run("store-1", 0, 400);
    runs("store-1", 2, 10, 200);
    for (int at = 200; at < 400; at += 2) {
      jvms.scene
          .span("store-1", "Shipments.dispatch", at)
          .throwing("java.io.IOException", "No carrier")
          .add();
    }

    assertThat(jvms.only("stopped-job store").report().sentence())
        .contains("runs failed", "No carrier");
  }

  @Test
  void aGracefulShutdownAndAVersionWithoutTheJobAreNoHarm() {
    jvms.run("store-1", 0, 235);
    runs("store-1", 2, 10, 200);
    jvms.stop("store-1", 235);
    jvms.run("store-1", 240, 600, "service.version", "2");

    assertThat(alerts()).isEmpty();
  }

  @Test
  void aJobThatMovesToAnotherReplicaIsNoHarm() {
    jvms.run("store-1", 0, 600);
    runs("store-1", 2, 10, 200);
    jvms.run("store-2", 0, 400);
    runs("store-2", 2, 210, 400);
    jvms.stop("store-2", 400);
    jvms.run("store-2", 405, 600);
    runs("store-2", 2, 420, 600);

    assertThat(alerts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "aaaaaaaaaaaabbbbbbbbbbbb",
        "aaaaaaaaaabaaaaaaaaaaaaaaaaaaaabbbbbbbbbbbbbbbbbb",
        "aaaaaaaaaaaabbcbbbbbbbbbbb"
      })
  void aJobThatMovesWithTheLeaderIsNoHarmThoughEachMemberIsAService(String leaders) {
    Jvms members = new Jvms();
    int end = 30 * leaders.length();
    List.of("a", "b", "c").forEach(node -> members.run(node, 0, end, "service.name", node));
    for (int run = 0; run < leaders.length(); run++) {
      members.scene.span(leaders.substring(run, run + 1), "Rounds.invite", 10 + 30 * run).add();
    }

    assertThat(members.scene.findings()).isEmpty();
  }

  @Test
  void aMemberThatHasRunTheJobAllAlongNeitherHidesAStopNorEndsItByPausing() {
    Jvms members = new Jvms();
    members.run("store-1", 0, 600);
    members.run("cart-1", 0, 600, "service.name", "cart");
    for (int at = 10; at < 600; at += at == 400 ? 20 : 2) {
      for (String node : at < 200 ? List.of("store-1", "cart-1") : List.of("cart-1")) {
        members.scene.span(node, "Files.clean", at).lasting(0.05).add();
      }
    }

    assertThat(members.only("stopped-job store").until()).isEmpty();
  }

  @Test
  void workThatArrivesAtRandomMayEndForTheNight() {
    jvms.run("store-1", 0, 600);
    Random random = new Random(1);
    for (double at = 10; at < 300; at -= 2 * Math.log(random.nextDouble())) {
      jvms.scene.span("store-1", "Uploads.scan", at).add();
    }

    assertThat(alerts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a warm-up, 2, 10, 100",
    "a nightly job, 2, 200, 400",
    "a batch without pauses, 0.06, 10, 200"
  })
  void workThatIsMeantToEndIsNoHarm(String what, double period, double from, double to) {
    jvms.run("store-1", 0, 600);
    runs("store-1", period, from, to);

    assertThat(alerts()).as(what).isEmpty();
  }

  private void fails(String node, double from, double to) {
    for (double at = from; at < to; at += 2) {
      jvms.scene.span(node, "Shipments.dispatch", at).failing("No carrier").add();
    }
  }

  private LiveBackend backend() {
    return new LiveBackend(jvms.scene.spans());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFailingJobAlertsAcrossRestartsUntilItCompletes(boolean hasBaselines) {
    jvms.run("store-1", 0, 300);
    runs("store-1", 2, 10, 200);
    fails("store-1", 200, 300);
    jvms.stop("store-1", 300);
    jvms.run("store-2", 310, 900, "service.version", "2");
    fails("store-2", 320, 800);
    runs("store-2", 2, 800, 900);
    LiveBackend backend = backend().runUntil(500);

    (hasBaselines ? backend : backend.loseBaselines()).restartAt(520, data).runUntil(799);

    assertThat(backend.states()).containsExactly("stopped-job store open");
    assertThat(backend.runUntil(810).states()).containsExactly("stopped-job store ended");
  }

  @Test
  void aJobThatVanishesAtARestartOfBothSidesAlerts() {
    jvms.run("store-1", 0, 200);
    runs("store-1", 2, 10, 200);
    jvms.stop("store-1", 200);
    jvms.run("store-2", 220, 400);

    assertThat(backend().runUntil(205).restartAt(215, data).runUntil(400).states())
        .containsExactly("stopped-job store open");
  }

  @Test
  void aWarmUpOfEachNewReplicaIsNoJob() {
    for (int i = 0; i < 12; i++) {
      jvms.run("store-" + i, 150 * i, 3_000);
      runs("store-" + i, 2, 150 * i + 10, 150 * i + 100);
      jvms.scene.span("store-" + i, "Schema.migrate", 150 * i + 5).add();
    }

    assertThat(alerts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1_800, 3_600})
  void aRareJobIsLearnedAcrossRestartsAndAlertsWhenItStops(int period) {
    for (int i = 0; i < 9; i++) {
      jvms.run("store-" + i, 2 * i * period, 2 * (i + 1) * period);
      runs("store-" + i, period, 2 * i * period + 400, Math.min(12, 2 * (i + 1)) * period);
      jvms.stop("store-" + i, 2 * (i + 1) * period);
    }
    LiveBackend backend = backend().runUntil(5.5 * period).restartAt(5.6 * period, data);

    assertThat(backend.runUntil(15 * period).states()).isEmpty();
    assertThat(backend.runUntil(16 * period).states()).containsExactly("stopped-job store open");
  }

  @Test
  void aStoppedJobStillAlertsAfterADay() {
    jvms.run("store-1", 0, 90_000);
    runs("store-1", 2, 10, 200);

    assertThat(backend().runUntil(90_000).states()).containsExactly("stopped-job store open");
  }

  @Test
  void anAcceptedJobIsGoneUntilItRunsAgain() {
    jvms.run("store-1", 0, 2_600);
    runs("store-1", 2, 10, 200);
    runs("store-1", 2, 600, 700);
    LiveBackend backend = backend().runUntil(300);

    backend.diagnosis().accept(backend.alerts().get(0).report().findingKey(), "anna");

    assertThat(backend.runUntil(400).restartAt(405, data).runUntil(700).states())
        .containsExactly("stopped-job store ended");
    assertThat(backend.runUntil(2_600).states()).endsWith("stopped-job store open").hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {180, 3_600, -3_600})
  void aBackendWhoseClockIsOffAlertsOnTime(int ahead) {
    jvms.run("store-1", 0, 400);
    runs("store-1", 2, 10, 200);
    Arrivals arrivals = new Arrivals(jvms.scene.spans(), span -> Arrivals.endOf(span) + ahead);

    assertThat(Scene.names(arrivals.run(Arrivals.newDiagnosis(), ahead, ahead + 255).findings()))
        .contains("stopped-job store");
  }

  @Test
  void aSampledJobIsListedAsNotWatched() {
    jvms.run("store-1", 0, 400);
    jvms.scene.sample("store-1", "8");
    runs("store-1", 2, 10, 200);
    LiveBackend backend = backend().runUntil(400);

    assertThat(backend.states()).isEmpty();
    assertThat(backend.coverage().blindSpots())
        .contains(BlindSpot.sampledJobs(List.of("Shipments.dispatch on store")));
  }

  @Test
  void aScheduleThatEndsWithTheHourIsAHint() {
    double halfHour = 1_800;
    double end = halfHour + Scene.seconds(Scene.START - Scene.START % (30 * MINUTE)) + halfHour;
    jvms.run("store-1", 0, end + 300);
    runs("store-1", 10, end % 10, end);

    assertThat(jvms.only("stopped-job store").report().isHint()).isTrue();
  }

  @Test
  void anAlertIsUnverifiedOnceOnlyAVersionWithoutItsJobRuns() {
    jvms.run("store-1", 0, 400);
    runs("store-1", 2, 10, 200);
    jvms.stop("store-1", 400);
    jvms.run("store-1", 405, 900, "service.version", "2");

    assertThat(backend().runUntil(890).states()).containsExactly("stopped-job store open, no data");
  }
}
