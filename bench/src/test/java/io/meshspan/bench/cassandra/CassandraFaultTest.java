package io.meshspan.bench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class CassandraFaultTest {
  @Test
  void aSeedDecidesTheOrderOfTwentyFaultsThatCoverEveryKind() {
    assertThat(CassandraFault.timetable(new Random(1)))
        .hasSize(20)
        .contains(CassandraFault.values())
        .isEqualTo(CassandraFault.timetable(new Random(1)))
        .isNotEqualTo(CassandraFault.timetable(new Random(2)));
  }
}
