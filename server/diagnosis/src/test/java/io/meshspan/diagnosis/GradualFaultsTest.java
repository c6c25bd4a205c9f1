package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Traffic.step;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingState.Phase;
import io.meshspan.diagnosis.incident.Incident;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that are small or slow, or come with a release, and healthy times that resemble them. */
@Tag("slow")
final class GradualFaultsTest {
  private static final int SEEDS = Integer.getInteger("test.seeds", 2);
  private static final double START = 900;
  private static final double ALWAYS = Double.MAX_VALUE;

  @TempDir Path data;

  private static List<Phase> phases(LiveBackend backend) {
    return backend.alerts().stream()
        .filter(each -> !each.report().kind().equals("silent"))
        .map(each -> each.state().phase())
        .toList();
  }

  private static void forEachSeed(
      Consumer<Traffic> setup, double end, Consumer<LiveBackend> check) {
    assertThat(IntStream.range(0, SEEDS))
        .allSatisfy(
            seed -> {
              Traffic traffic = new Traffic(seed);
              setup.accept(traffic);
              check.accept(new LiveBackend(traffic.until(end)));
            });
  }

  /** One alert fires in time, lasts as long as its fault, and then resolves. */
  private static void assertOneAlert(
      Consumer<Traffic> setup, String kind, double within, double end, double endsWithin) {
    forEachSeed(
        setup,
        end + endsWithin,
        backend -> {
          assertThat(phases(backend.runUntil(START))).isEmpty();
          assertThat(backend.runUntil(START + within).states()).contains(kind + " web open");
          assertThat(phases(backend.runUntil(end))).containsExactly(Phase.FIRING);
          assertThat(phases(backend.runUntil(end + endsWithin))).containsExactly(Phase.RESOLVED);
        });
  }

  private static void assertNoAlert(Consumer<Traffic> setup, double end) {
    forEachSeed(setup, end, backend -> assertThat(phases(backend.runUntil(end))).isEmpty());
  }

  private static void release(Traffic traffic) {
    traffic.rollout = step(0, 1, START, ALWAYS);
  }

  @ParameterizedTest
  @CsvSource({"0.05, 2, 270, 600", "0.03, 10, 240, 200", "0.1, 0.5, 400, 1000"})
  void aFewPercentOfErrorsAreOneAlert(double share, double rate, int within, int endsWithin) {
    assertOneAlert(
        it -> {
          it.rate = at -> rate;
          it.errors = step(0.002, share, START, 2_400);
        },
        "failing-requests",
        within,
        2_400,
        endsWithin);
  }

  @Test
  void errorsThatIncreaseOverAnHourAlert() {
    assertOneAlert(
        it -> it.errors = at -> at < START || at > 4_500 ? 0.002 : 0.1 * (at - START) / 3_600,
        "failing-requests",
        1_800,
        4_500,
        600);
  }

  @ParameterizedTest
  @CsvSource({"900, 300", "3600, 900"})
  void latencyThatIncreasesGraduallyAlerts(int length, int within) {
    assertOneAlert(
        it ->
            it.median =
                at -> 0.04 + (at < START || at > START + length ? 0 : 0.8 * (at - START) / length),
        "slow-service",
        within,
        START + length,
        120);
  }

  @Test
  void aFewVerySlowRequestsAlert() {
    assertOneAlert(it -> it.tail = step(0, 0.04, START, 2_400), "slow-service", 480, 2_400, 800);
  }

  @Test
  void aTenantsEarlierHeavyRequestsHideNoSlowdown() {
    assertOneAlert(
        it -> {
          it.tenant = step(0, 2, 400, 550);
          it.tail = step(0, 0.06, START, 1_500);
        },
        "slow-service",
        480,
        1_500,
        600);
  }

  @Test
  void aSteadyAlertOutlastsARestartOfTheBackend() {
    forEachSeed(
        it -> it.errors = step(0.002, 0.05, START, 2_400),
        3_000,
        backend -> {
          backend.runUntil(1_500).loseBaselines().restartAt(1_520, data).runUntil(2_400);
          assertThat(phases(backend)).containsExactly(Phase.FIRING);
          assertThat(phases(backend.runUntil(3_000))).containsExactly(Phase.RESOLVED);
        });
  }

  @Test
  void theLongTermNormalOutlastsARestartOfTheBackend() {
    Traffic traffic = new Traffic(1);
    traffic.errors = step(0.002, 0.05, START, ALWAYS);
    LiveBackend backend = new LiveBackend(traffic.until(1_300)).runUntil(880);

    assertThat(phases(backend.restartAt(START, data).runUntil(1_300)))
        .containsExactly(Phase.FIRING);
  }

  @Test
  void anAcceptedShareOfErrorsAlertsNoMore() {
    Traffic traffic = new Traffic(1);
    traffic.errors = step(0.002, 0.05, START, ALWAYS);
    LiveBackend backend = new LiveBackend(traffic.until(4_000)).runUntil(1_500);

    Finding root = Incident.of(backend.alerts()).get(0).root();
    backend.diagnosis().accept(root.report().findingKey(), "operator");

    assertThat(backend.runUntil(4_000).alerts()).hasSize(1).noneMatch(Finding::isOpen);
  }

  @Test
  void anAcceptedSlowerReleaseAlertsNoMore() {
    Traffic traffic = new Traffic(1);
    release(traffic);
    traffic.median = step(0.2, 0.32, START, ALWAYS);
    LiveBackend backend = new LiveBackend(traffic.until(1_800)).runUntil(1_200);

    Finding root = Incident.of(backend.alerts()).get(0).root();
    backend.diagnosis().accept(root.report().findingKey(), "operator");

    assertThat(phases(backend.runUntil(1_800))).hasSize(1).doesNotContain(Phase.FIRING);
  }

  @Test
  void anOutageThatLeavesAFewErrorsIsNotResolved() {
    assertOneAlert(
        it -> {
          it.rate = at -> 20;
          it.errors = at -> at < START || at > 1_300 ? 0.002 : at < 1_000 ? 0.6 : 0.06;
        },
        "failing-requests",
        30,
        1_300,
        90);
  }

  @Test
  void intermittentErrorsStopFlapping() {
    forEachSeed(
        it -> {
          it.rate = at -> 12;
          it.errors = at -> at > START && at < 2_000 && at % 240 < 150 ? 0.08 : 0.002;
        },
        2_400,
        backend ->
            assertThat(phases(backend.runUntil(2_400)))
                .hasSizeBetween(1, 2)
                .containsOnly(Phase.RESOLVED));
  }

  @Test
  void aSlowerCanaryIsOneAlertUntilItIsRemoved() {
    assertOneAlert(
        it -> {
          it.rate = at -> 10;
          it.rollout = step(0, 0.1, START, 1_800);
          it.sparesOldVersion = true;
          it.median = step(0.2, 0.4, START, ALWAYS);
        },
        "slow-service",
        400,
        1_800,
        120);
  }

  @Test
  void errorsAndCacheMissesAtAConstantRateAreNoAlertAtNight() {
    assertNoAlert(
        it -> {
          it.rate = at -> Math.max(0.6, 6 * Math.exp(Math.min(0, 1_800 - at) / 1_200));
          it.errors = at -> 0.015 / it.rate.applyAsDouble(at);
          it.tail = it.errors;
        },
        7_200);
  }

  @Test
  void aSlowPathAroundThe90thPercentileIsNoAlert() {
    assertNoAlert(it -> it.tail = at -> 0.1 + 0.06 * Math.sin(0.8 + at / 600), 5_400);
  }

  @Test
  void twoMinutesJustAboveTheFloorAreNoAlert() {
    assertNoAlert(
        it -> {
          it.rate = at -> 20;
          it.errors = step(0.002, 0.025, START, START + 120);
        },
        1_200);
  }

  @Test
  void errorsThatWereAlwaysThereAreNoAlert() {
    assertNoAlert(it -> it.errors = at -> 0.05, 3_600);
  }

  @ParameterizedTest
  @CsvSource({"2, 0.4", "2, 1", "2, 6", "0.15, 0.6"})
  void oneTenantsHeavyRequestsAreNoAlert(double usual, double rate) {
    assertNoAlert(
        it -> {
          it.rate = at -> usual;
          it.tenant = step(0, rate, START, 1_500);
        },
        1_800);
  }

  @Test
  void aReleaseWithFewMoreErrorsAlerts() {
    assertOneAlert(
        it -> {
          release(it);
          it.rate = at -> 10;
          it.errors = step(0.001, 0.015, START, 1_500);
        },
        "failing-requests",
        240,
        1_500,
        300);
  }

  @ParameterizedTest
  @CsvSource({"0.2, 0.32, 2", "0.06, 0.15, 1"})
  void aReleaseThatIsSomewhatSlowerAlerts(double before, double after, double rate) {
    assertOneAlert(
        it -> {
          release(it);
          it.rate = at -> rate;
          it.median = step(before, after, START, 2_400);
        },
        "slow-service",
        240,
        2_400,
        450);
  }

  @ParameterizedTest
  @CsvSource({"1, 0.9, 45", "1, 0.4, 90", "0.15, 0.9, 180"})
  void aReleaseThatRefusesItsClientsAlerts(double rollout, double share, int within) {
    assertOneAlert(
        it -> {
          it.rollout = step(0, rollout, START, 1_500);
          it.sparesOldVersion = true;
          it.refusals = step(0.01, share, START, 1_500);
        },
        "refused-requests",
        within,
        1_500,
        400);
  }

  @ParameterizedTest
  @CsvSource({"0.06, 0.01, 0.2", "0.002, 0.9, 0.2", "0.002, 0.01, 0.32"})
  void theAlertNamesBothVersionsEvenAfterTheRollback(
      double errors, double refusals, double median) {
    forEachSeed(
        it -> {
          it.rollout = step(0, 1, START, 1_500);
          it.errors = step(0.002, errors, START, 1_500);
          it.refusals = step(0.01, refusals, START, 1_500);
          it.median = step(0.2, median, START, 1_500);
        },
        2_200,
        backend ->
            assertThat(Incident.of(backend.runUntil(2_200).alerts()).get(0).rootCause())
                .contains("Version `2.0` of web", "`1.0`"));
  }

  /** Refused clients may retry, or give up. */
  @ParameterizedTest
  @CsvSource({"2", "6", "0.8"})
  void aRouteThatRefusesAllItsClientsAlertsWithoutARelease(double rate) {
    assertOneAlert(
        it -> {
          it.rate = step(2, rate, START, 1_500);
          it.refusals = step(0.01, 1, START, 1_500);
        },
        "refused-requests",
        90,
        1_500,
        60);
  }

  @Test
  void someRefusalsWithoutAReleaseAreNoAlert() {
    assertNoAlert(it -> it.refusals = step(0.01, 0.5, START, 1_500), 1_800);
  }

  @ParameterizedTest
  @CsvSource({"1", "3", "15"})
  void aCrawlerAfterAReleaseIsNoAlert(double rate) {
    assertNoAlert(
        it -> {
          release(it);
          it.crawler = step(0, rate, START + 60, 1_500);
        },
        1_800);
  }

  @Test
  void aReleaseThatWarmsUpIsNoAlert() {
    assertNoAlert(
        it -> {
          release(it);
          it.median = at -> 0.2 * (at < START ? 1 : 1 + 3 * Math.exp((START - at) / 30));
        },
        2_000);
  }

  @ParameterizedTest
  @CsvSource({"2, 8, 905", "2, 8, 1100", "0.5, 3, 905"})
  void aTenantThatSlowsTheOthersAlerts(double usual, double rate, int from) {
    forEachSeed(
        it -> {
          it.rate = at -> usual;
          it.tenant = step(0, rate, START, ALWAYS);
          it.median = step(0.04, 0.3, from, ALWAYS);
        },
        from + 150,
        backend ->
            assertThat(backend.runUntil(from + 150).states()).contains("slow-service web open"));
  }
}
