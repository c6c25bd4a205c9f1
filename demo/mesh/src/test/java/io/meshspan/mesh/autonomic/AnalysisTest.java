package io.meshspan.mesh.autonomic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.meshspan.mesh.autonomic.Reading.Quantity;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnalysisTest {
  private static final String LINK = "node-1->node-2";

  private final Knowledge knowledge = new Knowledge("node-1");

  @Test
  void theRobustZScoreIsTheDistanceFromTheMedianInMedianAbsoluteDeviations() {
    Baseline baseline = new Baseline();
    for (double value : new double[] {10, 14, 18, 22, 26, 30, 34}) {
      baseline.add(value);
    }
    assertThat(baseline.median()).isEqualTo(22);
    assertThat(baseline.deviation()).isCloseTo(1.4826 * 8, within(1e-9));
    assertThat(baseline.zScore(22 + 3 * 1.4826 * 8)).isCloseTo(3, within(1e-9));
    assertThat(baseline.zScore(5)).as("faster than ever is well").isZero();
  }

  @Test
  void theBaselineToleratesOutliersInUpToHalfOfItsValues() {
    for (int i = 0; i < 20; i++) {
      analyze(new Reading(Quantity.LINK_RTT, LINK, 10));
    }
    for (int i = 0; i < 19; i++) {
      assertThat(analyze(new Reading(Quantity.LINK_RTT, LINK, 500)).anomalies())
          .as("still odd the %dth time", i + 1)
          .hasSize(1);
    }
    assertThat(knowledge.rttOf(LINK).median()).isEqualTo(10);
    analyze(new Reading(Quantity.LINK_RTT, LINK, 500));
    analyze(new Reading(Quantity.LINK_RTT, LINK, 500));
    assertThat(knowledge.rttOf(LINK).median()).as("what lasts has become normal").isEqualTo(500);
  }

  @Test
  void anAnomalyHasItsReadingAndLimit() {
    for (int i = 0; i < 6; i++) {
      analyze(new Reading(Quantity.LINK_RTT, LINK, 10));
    }
    assertThat(analyze(new Reading(Quantity.LINK_RTT, LINK, 60)).anomalies())
        .singleElement()
        .satisfies(
            anomaly -> {
              assertThat(anomaly.score()).isEqualTo(6.25);
              assertThat(anomaly.why())
                  .isEqualTo("60.0 ms, median 10.0 ms: robust z-score 25.0, limit 4.0");
            });
    assertThat(analyze(new Reading(Quantity.LEADER_LAG, "raft", 12)).anomalies())
        .singleElement()
        .extracting(Anomaly::why)
        .isEqualTo("12.0, limit 10.0");
  }

  @Test
  void aLeaderMayLagLessThanAFollower() {
    assertThat(analyze(new Reading(Quantity.APPLY_LAG, "raft", 12)).anomalies()).isEmpty();
    assertThat(answersTo(new Reading(Quantity.LEADER_LAG, "raft", 12)))
        .containsExactly(HealingAction.Kind.HAND_OVER);
    assertThat(answersTo(new Reading(Quantity.APPLY_LAG, "raft", 40)))
        .containsExactly(HealingAction.Kind.HOLD_BACK);
  }

  @Test
  void aMeasureIsRevertedWhenItsReadingIsNormal() {
    knowledge.record(new HealingAction(HealingAction.Kind.HOLD_BACK, "raft"));
    assertThat(analyze(new Reading(Quantity.APPLY_LAG, "raft", 20)).recovered()).isEmpty();
    assertThat(analyze(new Reading(Quantity.APPLY_LAG, "raft", 2)).recovered())
        .containsExactly(new HealingAction(HealingAction.Kind.GO_ON, "raft"));
    knowledge.record(new HealingAction(HealingAction.Kind.GO_ON, "raft"));
    assertThat(analyze(new Reading(Quantity.APPLY_LAG, "raft", 2)).recovered()).isEmpty();
  }

  @Test
  void aModelIsEnabledAgainOnlyWithAMargin() {
    assertThat(answersTo(new Reading(Quantity.MODEL_LOSS, "link-quality", 0.97))).isEmpty();
    assertThat(answersTo(new Reading(Quantity.MODEL_LOSS, "link-quality", 1.2)))
        .containsExactly(HealingAction.Kind.FALL_BACK);
    knowledge.record(new HealingAction(HealingAction.Kind.FALL_BACK, "link-quality"));
    assertThat(analyze(new Reading(Quantity.MODEL_LOSS, "link-quality", 0.95)).recovered())
        .isEmpty();
    assertThat(analyze(new Reading(Quantity.MODEL_LOSS, "link-quality", 0.6)).recovered())
        .containsExactly(new HealingAction(HealingAction.Kind.TRUST_MODEL, "link-quality"));
  }

  @Test
  void aSuspendedCallIsResumedOnceTheContractWouldAcceptIt() {
    assertThat(answersTo(new Reading(Quantity.CALL_REVERTED, "report", 1)))
        .containsExactly(HealingAction.Kind.HOLD_CALL);
    knowledge.record(new HealingAction(HealingAction.Kind.HOLD_CALL, "report"));
    Analysis refused = analyze(new Reading(Quantity.CALL_ACCEPTED, "report", 0));
    assertThat(refused.anomalies())
        .singleElement()
        .extracting(Anomaly::kind)
        .isEqualTo(Anomaly.Kind.CALL_REFUSED);
    assertThat(refused.recovered()).isEmpty();
    assertThat(analyze(new Reading(Quantity.CALL_ACCEPTED, "report", 1)).recovered())
        .containsExactly(new HealingAction(HealingAction.Kind.RESUME_CALL, "report"));
  }

  @Test
  void ineffectiveActionsAreChosenLastAndResultsAreCounted() {
    Anomaly dear = new Anomaly(Anomaly.Kind.CALL_OUT_OF_GAS, "settle", 1, "1, limit 1");
    Anomaly cheap = new Anomaly(Anomaly.Kind.CALL_OUT_OF_GAS, "settle", 0, "none");
    ActionHistory experience = new ActionHistory();
    List<HealingAction> answers = Plan.actionsFor(dear);
    HealingAction raise = new HealingAction(HealingAction.Kind.RAISE_GAS, "settle");
    HealingAction clear = new HealingAction(HealingAction.Kind.CLEAR_HISTORY, "settle");
    assertThat(experience.choose(answers)).isEqualTo(raise);
    experience.executed(raise, dear);
    experience.evaluate(List.of());
    assertThat(experience.summary()).as("not measured again yet").isEmpty();
    experience.evaluate(List.of(cheap));
    assertThat(experience.summary())
        .containsEntry("raise_gas against call_out_of_gas", "worked 1 of 1");
    experience.failed(raise, dear);
    assertThat(experience.choose(answers)).isEqualTo(clear);
    experience.executed(clear, dear);
    experience.evaluate(List.of(dear));
    assertThat(experience.choose(answers)).as("none has worked").isEqualTo(raise);
    experience.executed(clear, dear);
    experience.evaluate(List.of(cheap));
    assertThat(experience.summary())
        .containsEntry("raise_gas against call_out_of_gas", "worked 1 of 2")
        .containsEntry("clear_history against call_out_of_gas", "worked 1 of 2");
    assertThat(experience.choose(answers)).as("it is another situation now").isEqualTo(raise);
  }

  private Analysis analyze(Reading reading) {
    return Analysis.of(List.of(reading), knowledge);
  }

  private List<HealingAction.Kind> answersTo(Reading reading) {
    return analyze(reading).anomalies().stream()
        .flatMap(anomaly -> Plan.actionsFor(anomaly).stream())
        .map(HealingAction::kind)
        .toList();
  }
}
