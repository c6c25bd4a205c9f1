package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.FindingState.Phase;
import io.meshspan.diagnosis.finding.Sources.Source;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** The life of one alert, which its rule last reports at 100 s. */
final class FindingStateTest {
  private static final FindingKey KEY =
      FindingKey.of(MeshId.DEFAULT, "some-kind", new Subject.OfService("shop"));
  private static final Criterion ROUTE = new Criterion("", "GET /", "20 ms", true);

  private FindingLog log;
  private long now = 100 * SECOND;

  FindingStateTest() {
    log = newLog();
    log.report(report(Confidence.LIKELY, ROUTE), now, FindingLog.HOLD, now);
  }

  private static FindingLog newLog() {
    FindingLog log = new FindingLog(() -> {}, () -> {});
    log.setSources((report, now) -> Optional.of(Source.PRESENT));
    return log;
  }

  private static FindingReport report(Confidence confidence, Criterion... criteria) {
    return new FindingReport(
        KEY, false, "", 90 * SECOND, confidence, "", List.of(), List.of(), List.of(criteria));
  }

  private Phase after(long seconds, LongFunction<Health> answer) {
    for (long end = now + seconds * SECOND; now < end; ) {
      now += SECOND;
      log.answer(KEY, answer.apply(now), now);
      var unused = log.flush(now);
    }
    return finding().state().phase();
  }

  private Finding finding() {
    return log.history().latest(KEY).orElseThrow();
  }

  private void restart() {
    Finding stored = FindingJson.read(FindingJson.write(finding()));
    assertThat(stored).isEqualTo(finding());
    log = newLog();
    log.restore(List.of(stored), now, now);
  }

  @Test
  void withoutAnAnswerItIsUnverifiedAndClosesWithoutDataAfterADay() {
    assertThat(after(60, now -> Health.UNKNOWN)).isEqualTo(Phase.FIRING);
    assertThat(after(24 * HOUR / SECOND - 60, now -> Health.UNKNOWN)).isEqualTo(Phase.UNVERIFIED);
    assertThat(finding().noDataSince()).hasValue(100 * SECOND);
    assertThat(after(1, now -> Health.UNKNOWN)).isEqualTo(Phase.CLOSED_WITHOUT_DATA);
  }

  @Test
  void healthyObservationsResolveItOnceTheySpanTheHoldTime() {
    assertThat(after(20, Health::healthy)).isEqualTo(Phase.FIRING);
    assertThat(after(1, Health::healthy)).isEqualTo(Phase.RESOLVED);
    assertThat(finding().until()).hasValue(100 * SECOND);
  }

  @Test
  void neitherAnOlderNorASingleObservationResolvesIt() {
    assertThat(after(600, now -> Health.recovered(95 * SECOND))).isEqualTo(Phase.UNVERIFIED);
    assertThat(after(600, now -> Health.healthy(650 * SECOND))).isEqualTo(Phase.UNVERIFIED);
  }

  @Test
  void aRecoveryAfterAGapResolvesIt() {
    assertThat(after(600, now -> Health.UNKNOWN)).isEqualTo(Phase.UNVERIFIED);
    assertThat(after(1, Health::recovered)).isEqualTo(Phase.RESOLVED);
    assertThat(finding().noDataSince()).isEmpty();
  }

  @Test
  void afterARestartItsRuleGetsTimeToSeeTheFaultAgain() {
    restart();

    assertThat(finding().report().criteria()).containsExactly(ROUTE);
    assertThat(after(30, now -> Health.GONE)).isEqualTo(Phase.FIRING);
    assertThat(after(60, Health::healthy)).isEqualTo(Phase.FIRING);
    assertThat(after(1, Health::healthy)).isEqualTo(Phase.RESOLVED);
  }

  @Test
  void anAcceptedFindingSaysByWhomAlsoAfterARestart() {
    assertThat(log.accept(KEY, "on-call")).isPresent();
    restart();

    assertThat(after(600, Health::healthy)).isEqualTo(Phase.ACCEPTED);
    assertThat(finding().state().acceptedBy()).isEqualTo("on-call");
  }

  @Test
  void aFindingWithoutABaselineCanBeAcceptedOnlyWhileItIsUnverified() {
    log = newLog();
    log.report(report(Confidence.LIKELY), now, FindingLog.HOLD, now);

    assertThat(log.accept(KEY, "on-call")).isEmpty();
    assertThat(after(61, now -> Health.UNKNOWN)).isEqualTo(Phase.UNVERIFIED);
    assertThat(log.accept(KEY, "on-call")).isPresent();
  }

  @Test
  void aStandbyThatSawOnlyAHintOrAPartOfTheFaultDoesNotResolveIt() {
    List<Finding> published = log.history().findings();
    for (FindingReport own :
        List.of(report(Confidence.POSSIBLE, ROUTE), report(Confidence.LIKELY))) {
      log = newLog();
      log.report(own, now, FindingLog.HOLD, now);
      assertThat(after(1, Health::recovered)).isEqualTo(Phase.RESOLVED);

      log.adopt(published, now, now);

      assertThat(finding().state().phase()).isEqualTo(Phase.FIRING);
    }
  }

  @Test
  void noSequenceWithoutANewerHealthyObservationResolvesIt() {
    long seed = Long.getLong("test.seed", 20_270_108L);
    Random random = new Random(seed);
    for (int step = 0; step < 2_000; step++) {
      switch (random.nextInt(6)) {
        case 0 -> restart();
        case 1 -> log.report(report(Confidence.POSSIBLE), now, random.nextInt(60) * SECOND, now);
        case 2 -> log.suspendTimers(now);
        case 3 -> log.answer(KEY, Health.FAULTY, now);
        case 4 -> log.answer(KEY, Health.healthy(100 * SECOND), now);
        default -> {}
      }
      assertThat(after(random.nextInt(200), now -> Health.UNKNOWN))
          .as("seed %d, step %d", seed, step)
          .isIn(Phase.FIRING, Phase.UNVERIFIED);
    }
  }
}
