package io.meshspan.instrumentation.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class QuorumTest {

  @Test
  void twoOfThreeReplicasAreNeeded() {
    List<String> replicas = List.of("a", "b", "c");
    assertThat(Quorum.isLost(replicas, Map.of("a", true, "other", true))).isFalse();
    assertThat(Quorum.isLost(replicas, Map.of("a", false, "b", false))).isTrue();
  }

  @Test
  void withTwoReplicasACrashCountsAndARestartDoesNot() {
    assertThat(Quorum.isLost(List.of("a", "b"), Map.of("a", true))).isTrue();
    assertThat(Quorum.isLost(List.of("a", "b"), Map.of("a", false))).isFalse();
  }

  @Test
  void aKeyspaceOfAnotherDataCentreHasNoQuorumToLose() {
    assertThat(Quorum.isLost(List.of(), Map.of("a", true))).isFalse();
  }
}
