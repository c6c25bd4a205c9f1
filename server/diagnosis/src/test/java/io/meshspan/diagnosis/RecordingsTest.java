package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The findings for real spans of the reference mesh, into which faults were injected. */
final class RecordingsTest {
  /** Each fault, and the second of the recording in which it was injected. */
  private static final Map<String, Map<String, Double>> FAULTS =
      Map.of(
          "partition-and-slow-disk", Map.of("partition node-4", 15.3, "slow-follower node-4", 47.4),
          "crash", Map.of("kill node-4", 16.8),
          "freeze", Map.of("pause node-5", 16.5),
          "split-vote", Map.of("split-vote mesh", 13.8));

  private static void assertNamesItsFaults(String recording, List<Finding> findings, long start) {
    List<FindingReport> causes =
        findings.stream()
            .filter(each -> each.cause().isEmpty() && each.report().mesh().name().equals(recording))
            .map(Finding::report)
            .toList();
    assertThat(causes)
        .map(RecordingsTest::name)
        .containsExactlyInAnyOrderElementsOf(FAULTS.get(recording).keySet());
    for (FindingReport each : causes) {
      double injected = FAULTS.get(recording).get(name(each));
      assertThat((each.since() - start) / 1e9).as(name(each)).isBetween(injected - 2, injected + 4);
    }
  }

  private static String name(FindingReport report) {
    return report.kind() + " " + report.subjects().get(0).text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition-and-slow-disk", "crash", "freeze", "split-vote"})
  void aFileGivesTheInjectedFaultsAndNothingElse(String recording) throws IOException {
    Replay replay = new Replay(DiagnosisSettings.DEFAULTS);
    Recording.read(recording, Scene.START).forEach(replay::add);

    assertNamesItsFaults(recording, replay.run(), Scene.START);
  }
}
