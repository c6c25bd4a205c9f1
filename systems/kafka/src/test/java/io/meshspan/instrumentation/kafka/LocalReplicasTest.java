package io.meshspan.instrumentation.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LocalReplicasTest {
  @ParameterizedTest
  @CsvSource({"0, 1", "16, 1", "17, 2", "33, 4", "1000, 64", "4000, 256"})
  void moreReplicasAreProbedLessOften(int replicas, long seconds) {
    assertThat(LocalReplicas.periodMillisFor(replicas)).isEqualTo(1000 * seconds);
  }
}
