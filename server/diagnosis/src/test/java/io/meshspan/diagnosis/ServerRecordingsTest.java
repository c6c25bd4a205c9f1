package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Scene.names;
import static io.meshspan.diagnosis.Scene.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The findings for real spans of Kafka 4.3.1 and ZooKeeper 3.9.4, into which faults were injected.
 */
final class ServerRecordingsTest {
  private static List<Finding> findingsOf(String recording) throws IOException {
    Replay replay = new Replay(DiagnosisSettings.DEFAULTS);
    Recording.read(recording, Scene.START).forEach(replay::add);
    List<Finding> findings = replay.run();
    assertThat(replay.coverage().rules()).allMatch(rule -> rule.failures() == 0);
    return findings;
  }

  /** Takes each fault, and the second in which it was injected. */
  private static void assertCauses(List<Finding> findings, Map<String, Double> faults) {
    List<Finding> causes = findings.stream().filter(each -> each.cause().isEmpty()).toList();
    assertThat(names(causes)).containsExactlyInAnyOrderElementsOf(faults.keySet());
    for (Finding each : causes) {
      double injected = faults.get(names(List.of(each)).get(0));
      assertThat(seconds(each.report().since())).isBetween(injected - 2, injected + 3);
    }
  }

  @Test
  void eachFaultOfABrokerIsOneIncident() throws IOException {
    List<Finding> findings = findingsOf("kafka-faults");
    assertCauses(
        findings,
        Map.of(
            "slow-disk kafka-3", 21.6, "partition kafka-3", 62.5, "cut kafka-2--kafka-3", 108.4));
    assertThat(names(findings))
        .contains(
            "stalled-partitions kafka-3",
            "fenced-broker kafka-3",
            "out-of-sync kafka-3",
            "lost-leader kafka-3");
  }

  @Test
  void aRollingRestartOfKafkaIsNoFinding() throws IOException {
    assertThat(findingsOf("kafka-rolling-restart")).isEmpty();
  }

  @Test
  void aRollingRestartOfZooKeeperIsNoFindingAndTwoCrashesLoseItsMajority() throws IOException {
    List<Finding> findings = findingsOf("zookeeper-faults");
    assertCauses(
        findings,
        Map.of(
            "kill zookeeper-1",
            74.2,
            "kill zookeeper-3",
            74.1,
            "cut zookeeper-2--zookeeper-3",
            123.6));
    assertThat(Servers.sentences(findings))
        .contains(
            "The ensemble has lost its majority: 2 of its 3 servers are down (zookeeper-1 and zookeeper-3).");
  }
}
