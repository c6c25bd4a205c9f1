package io.meshspan.instrumentation.cassandra;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PartitionSamplerTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final PartitionSampler sampler = new PartitionSampler(() -> random);
  private int samples;

  /** Returns the last of three windows of a second. */
  private PartitionSampler.Load load(int rate, double hotShare) {
    PartitionSampler.Load load = sampler.drain(0);
    for (int second = 1; second <= 3; second++) {
      samples = 0;
      for (int i = 0; i < rate; i++) {
        if (sampler.shouldSample()) {
          samples++;
          sampler.add("shop", "orders", random.nextDouble() < hotShare ? -7 : i);
        }
      }
      load = sampler.drain(second * SECOND);
    }
    return load;
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 5_000, 200_000})
  void findsTheBusiestPartitionFromFewSamplesAtAnyRate(int rate) {
    PartitionSampler.Load load = load(rate, 0.6);
    assertThat(load.table() + " " + load.token()).isEqualTo("shop.orders -7");
    assertThat(load.rate()).isBetween(0.45 * rate, 0.75 * rate);
    assertThat(samples).isLessThan(350);
  }

  @Test
  void anEvenLoadHasNoBusiestPartition() {
    assertThat(load(5_000, 0.05)).isEqualTo(PartitionSampler.Load.EVEN);
  }
}
