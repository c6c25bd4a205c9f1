package io.meshspan.bench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.bench.cassandra.CassandraFaultInjector.Fault;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CassandraFaultTest {
  @Test
  void aSeedDecidesTheOrderOfTwentyFaultsThatCoverEveryKind() {
    assertThat(CassandraFaultBench.order(new Random(1)))
        .hasSize(20)
        .containsAll(CassandraFaultInjector.FAULTS.stream().map(Fault::name).toList())
        .isEqualTo(CassandraFaultBench.order(new Random(1)))
        .isNotEqualTo(CassandraFaultBench.order(new Random(2)));
  }
}
