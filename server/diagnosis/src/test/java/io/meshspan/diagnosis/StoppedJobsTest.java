package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.store.model.SpanKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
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
            "`Shipments.dispatch` on store has not completed for .*; its longest interval was 2.0"
                + " s.");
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
  void aGracefulShutdownIsNoHarm() {
    jvms.run("store-1", 0, 2_035);
    runs("store-1", 2, 10, 2_000);
    jvms.stop("store-1", 2_035);

    assertThat(backend().runUntil(4_000).states()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Shipments.send, 2, false", "Files.clean, 7, true"})
  void aVersionWithoutTheJobAlertsUnlessItHasRenamedIt(String job, int period, boolean isHarm) {
    jvms.run("store-1", 0, 200);
    runs("store-1", 2, 10, 200);
    jvms.stop("store-1", 200);
    jvms.run("store-1", 205, 600, "service.version", "2");
    for (int at = 210; at < 600; at += period) {
      jvms.scene.span("store-1", job, at).add();
    }

    assertThat(Scene.names(alerts())).isEqualTo(isHarm ? List.of("stopped-job store") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void aRareJobMayMissOneRunButNotTwo(int missed, boolean isHarm) {
    jvms.run("store-1", 0, 3_000);
    runs("store-1", 300, 250, 1_200);
    runs("store-1", 300, 1_450 + 300 * missed, 3_000);

    assertThat(alerts()).hasSize(isHarm ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"6, false", "12, true"})
  void anHourlyJobMayKeepBusinessHoursUntilItHasRunTenTimes(int count, boolean isHarm) {
    cron(3_600, count);

    assertThat(backend().runUntil((count + 2) * 3_600).states()).hasSize(isHarm ? 1 : 0);
  }

  @Test
  void aDailyJobMaySkipTheWeekend() {
    int day = 86_400;
    cron(day, IntStream.of(0, 1, 2, 3, 4, 7)); // the scene begins on a Monday
    LiveBackend backend = backend();

    assertThat(backend.runUntil(8 * day).states()).isEmpty();
    assertThat(backend.runUntil(12 * day).states()).containsExactly("stopped-job export open");
  }

  private void cron(int period, int count) {
    cron(period, IntStream.range(0, count));
  }

  /** Each run is a pod of its own, and its only span. */
  private void cron(int period, IntStream runs) {
    for (int i : runs.toArray()) {
      String pod = "export p" + i;
      jvms.scene.describe(pod, "k8s.pod.name", "export-" + i + "-bcdfg", "k8s.job.name", "j" + i);
      jvms.scene.span(pod, "Export.run", i * period + i % 3).lasting(20).add();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 900})
  void aCronJobThatIsNoLongerStartedAlertsAlsoAfterARestartOfTheBackend(int period) {
    cron(period, 12);
    LiveBackend backend = backend().runUntil(11.5 * period).restartAt(11.6 * period, data);

    assertThat(backend.runUntil(13 * period).states()).isEmpty();
    assertThat(backend.runUntil(14 * period + 200).states())
        .singleElement()
        .asString()
        .startsWith("stopped-job export open");
  }

  @ParameterizedTest
  @CsvSource({"600, false", "2_500, true"})
  void aWorkerThatSendsOnlyItsJobIsMissedOnceItHasRunForLong(int until, boolean isHarm) {
    runs("worker", 20, 0, until);

    assertThat(backend().runUntil(until + 300).states()).hasSize(isHarm ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "300, false"})
  void theLoopsOfShortProcessesAreAWorkerOnlyWithoutGaps(int gap, boolean isHarm) {
    for (int i = 0; i < 5; i++) {
      int start = i * (620 + gap);
      for (int at = start; at < start + 620; at += 20) {
        jvms.scene.span("worker p" + i, "Outbox.poll", at).add();
      }
    }
    jvms.run("store-1", 0, 6_000);

    assertThat(backend().runUntil(5 * (620 + gap) + 400).states()).hasSize(isHarm ? 1 : 0);
  }

  @Test
  void whatEachProcessOfACrashLoopDidAtItsStartIsNoJob() {
    for (int i = 0; i < 12; i++) {
      jvms.scene.span("store p" + i, "Schema.migrate", 300 * i).add();
    }
    for (int at = 3_305; at < 6_000; at += 5) {
      jvms.scene.span("store p11", "GET /", at).as(SpanKind.SERVER).add();
    }

    assertThat(alerts()).isEmpty();
  }

  @Test
  void aJobThatStopsOnOneReplicaAlertsIfEachHasItsOwnTimer() {
    jvms.run("store-1", 0, 900);
    jvms.run("store-2", 0, 900);
    runs("store-1", 10, 10, 900);
    runs("store-2", 10, 13, 300);
    runs("store-2", 10, 803, 900);
    LiveBackend backend = backend().runUntil(370);

    assertThat(backend.alerts())
        .singleElement()
        .extracting(it -> it.report().sentence())
        .asString()
        .matches("`Shipments.dispatch` on store.*2 has not completed .*");
    assertThat(backend.restartAt(380, data).runUntil(800).states())
        .containsExactly("stopped-job store open");
    assertThat(backend.runUntil(820).states()).containsExactly("stopped-job store ended");
  }

  @Test
  void replicasThatTakeTurnsOrLeaveAreNoHarm() {
    Jvms.ALL.forEach(node -> jvms.run(node, 0, node.equals("store-3") ? 300 : 900));
    runs("store-1", 30, 10, 300);
    runs("store-2", 30, 20, 300);
    runs("store-3", 30, 30, 300);
    jvms.stop("store-3", 300);
    runs("store-1", 10, 310, 900);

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
  void aJobThatRunsOnlyOnceAfterARestartAlerts() {
    jvms.run("store-1", 0, 1_200);
    runs("store-1", 120, 10, 1_200);
    jvms.stop("store-1", 1_200);
    jvms.run("store-2", 1_205, 1_600);
    runs("store-2", 120, 1_210, 1_211);

    assertThat(Scene.names(alerts())).containsExactly("stopped-job store");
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

    assertThat(backend.runUntil(13 * period).states()).isEmpty();
    assertThat(backend.runUntil(14 * period).states()).containsExactly("stopped-job store open");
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

  @ParameterizedTest
  @CsvSource({"8, 50", "e6, 151"})
  void aSampledJobAlertsOnceAllItsRunsCannotHaveBeenDropped(String threshold, int runs) {
    int end = 3_000 + 5 * runs + 15;
    jvms.run("store-1", 0, end);
    jvms.scene.sample("store-1", threshold);
    runs("store-1", 5, 10, 3_000);
    LiveBackend backend = backend().runUntil(2_000).restartAt(2_005, data);

    assertThat(backend.runUntil(3_000).states()).isEmpty();
    assertThat(backend.runUntil(end).states()).containsExactly("stopped-job store open");
  }

  @Test
  void aJobWhoseSamplingRateFallsIsNoHarm() {
    jvms.run("store-1", 0, 1_500);
    runs("store-1", 10, 10, 300);
    jvms.scene.sample("store-1", "fc");
    runs("store-1", 10, 300, 1_500);
    for (double at = 300; at < 1_500; at += 0.1) {
      jvms.scene.span("store-1", "GET /", at).as(SpanKind.SERVER).add();
    }

    assertThat(alerts()).isEmpty();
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
  void anAlertOutlastsAVersionWithoutItsJob() {
    jvms.run("store-1", 0, 400);
    runs("store-1", 2, 10, 200);
    jvms.stop("store-1", 400);
    jvms.run("store-1", 405, 900, "service.version", "2");

    assertThat(backend().runUntil(890).states()).containsExactly("stopped-job store open");
  }

  @Test
  void aQuietSpellOfItsServiceDoesNotDelayAJobsAlert() {
    runs("billing", 300, 10, 3_100);
    for (int at = 0; at < 4_000; at += at == 3_400 ? 200 : 5) {
      jvms.scene.span("billing", "GET /", at).as(SpanKind.SERVER).add();
    }

    assertThat(backend().runUntil(3_750).states()).containsExactly("stopped-job billing open");
  }
}
