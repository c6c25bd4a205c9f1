package io.meshspan.bench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.bench.diagnosis.ClusterFaultInjector.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterFaultTest {
  private static final List<Fault> ALL = ClusterFaultInjector.FAULTS;

  @Test
  void eachRoundHasEachFaultOnce() {
    List<Fault> timetable = ClusterFaultBench.order(ALL, 2, 1);

    assertThat(timetable.subList(0, ALL.size())).containsExactlyInAnyOrderElementsOf(ALL);
    assertThat(timetable.subList(ALL.size(), timetable.size()))
        .containsExactlyInAnyOrderElementsOf(ALL);
  }

  @Test
  void theSeedDecidesTheOrder() {
    assertThat(ClusterFaultBench.order(ALL, 3, 1))
        .isEqualTo(ClusterFaultBench.order(ALL, 3, 1))
        .isNotEqualTo(ClusterFaultBench.order(ALL, 3, 2));
  }
}
