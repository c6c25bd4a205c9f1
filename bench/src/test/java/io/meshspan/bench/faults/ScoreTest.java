package io.meshspan.bench.faults;

import static io.meshspan.bench.faults.ExpectedFinding.cause;
import static io.meshspan.bench.faults.ExpectedFinding.causeOrConsequence;
import static io.meshspan.bench.faults.TestFindings.at;
import static io.meshspan.bench.faults.TestFindings.finding;
import static io.meshspan.bench.faults.TestFindings.score;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScoreTest {
  private static final InjectedFault KILL =
      new InjectedFault("kill", cause("kill", "a"), at(10), at(40));

  private static Timetable run(InjectedFault... faults) {
    return new Timetable(at(0), at(120), List.of(faults), List.of(), List.of("healthy"));
  }

  private static ObjectNode hint(String kind, String subject, int second) {
    return finding(kind, subject, second).putNull("alertedAt");
  }

  private static ObjectNode alert(String kind, String subject, int second, int firedAt) {
    return finding(kind, subject, second).put("alertedAt", at(firedAt).toString());
  }

  @Test
  void countsAlertsHintsAndMissesApart() {
    InjectedFault pause = new InjectedFault("pause", cause("pause", "b"), at(50), at(60));
    InjectedFault cut = new InjectedFault("cut", cause("cut", "a--b"), at(70), at(80));

    assertThat(score(run(KILL, pause, cut), alert("kill", "a", 13, 15), hint("pause", "b", 57)))
        .contains("| kill | 1 | 0 | 0 | 3.0 / 3.0 | 5.0 / 5.0 |")
        .contains("| pause | 0 | 1 | 0 | 7.0 / 7.0 | – |", "| cut | 0 | 0 | 1 | – | – |")
        .contains("| all | 1 | 1 | 1 | 3.0 / 7.0 |", "False alerts: 0", "False hints: 0")
        .doesNotContain("estimated");
  }

  @Test
  void anAlertAfterTheDeadlineLeavesAHint() {
    assertThat(score(run(KILL), alert("kill", "a", 13, 41))).contains("| all | 0 | 1 | 0 |");
  }

  @Test
  void estimatesAlertsThatNobodyObservedAndSaysSo() {
    assertThat(score(run(KILL), finding("kill", "a", 13))).contains("| all | 1 | 0 |", "estimated");
    assertThat(score(run(KILL), finding("kill", "a", 13).put("confidence", "possible")))
        .contains("| all | 0 | 1 |");
  }

  @Test
  void aFindingThatIsWrongInOneRespectIsFalseAndNamesNothing() {
    assertThat(
            score(
                run(KILL),
                alert("pause", "a", 13, 13),
                hint("kill", "b", 14),
                hint("kill", "a", 9),
                hint("kill", "a", 41),
                alert("kill", "a", 15, 15).put("withdrawn", true),
                hint("kill", "a", 16).put("cause", 13)))
        .contains("| all | 0 | 0 | 1 |", "False alerts: 2", "False hints: 4", "likely: 0 of 5");
  }

  @Test
  void countsRepeatsAndConsequencesApart() {
    assertThat(
            score(
                run(KILL),
                hint("stall", "a", 15).put("cause", 14),
                hint("split-vote", "a", 14).put("cause", 13),
                hint("kill", "a", 30),
                hint("kill", "a", 13)))
        .contains("| all | 0 | 1 | 0 | 3.0", "again: 1", "of right findings: 2", "False hints: 0");
  }

  @Test
  void evenAConsequenceAboutAHealthySubjectIsFalse() {
    assertThat(
            score(run(KILL), hint("kill", "a", 13), hint("stall", "healthy", 14).put("cause", 13)))
        .contains("False hints: 1");
  }

  @Test
  void needsEveryExpectedFindingAndCountsFromTheOnsetToTheLast() {
    var expected = List.of(cause("kill", "a"), causeOrConsequence("lost-quorum", "dc1"));
    Timetable run = run(new InjectedFault(List.of("two-down"), expected, at(10), at(12), at(40)));
    JsonNode kill = alert("kill", "a", 14, 14);

    assertThat(score(run, kill, hint("lost-quorum", "dc1", 19).put("cause", 14)))
        .contains("| all | 1 | 0 | 0 | 7.0 / 7.0 | 2.0 / 2.0 |");
    assertThat(score(run, kill)).contains("| all | 0 | 0 | 1 |", "False alerts: 0");
  }

  @Test
  void everyFindingOfARunWithoutFaultsIsFalse() {
    assertThat(score(run(), alert("pause", "a", 3, 3), hint("stall", "a", 4).put("cause", 3)))
        .contains("False alerts: 1", "False hints: 1", "in 2 min before any fault: 2");
  }
}
