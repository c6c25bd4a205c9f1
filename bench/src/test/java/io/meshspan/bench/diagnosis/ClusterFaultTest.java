package io.meshspan.bench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ClusterFaultTest {
  private static final List<ClusterFault> ALL = List.of(ClusterFault.values());

  @Test
  void eachRoundHasEachFaultOnce() {
    List<ClusterFault> timetable = ClusterFault.timetable(ALL, 2, 1);

    assertThat(timetable.subList(0, ALL.size())).containsExactlyInAnyOrderElementsOf(ALL);
    assertThat(timetable.subList(ALL.size(), timetable.size()))
        .containsExactlyInAnyOrderElementsOf(ALL);
  }

  @Test
  void theSeedDecidesTheOrder() {
    assertThat(ClusterFault.timetable(ALL, 3, 1))
        .isEqualTo(ClusterFault.timetable(Set.copyOf(ALL), 3, 1))
        .isNotEqualTo(ClusterFault.timetable(ALL, 3, 2));
  }
}
