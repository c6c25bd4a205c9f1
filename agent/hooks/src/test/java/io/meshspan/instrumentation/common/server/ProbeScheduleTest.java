package io.meshspan.instrumentation.common.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProbeScheduleTest {
  private static final long EPOCH = 1_790_000_000_000L;

  /** The numbers of the probes among an entry every 10 ms for 100 s. */
  private static List<Long> probes(
      LongUnaryOperator timestampOf, long periodMillis, long delayMillis) {
    ProbeSchedule schedule = new ProbeSchedule(123);
    return LongStream.range(0, 10_000)
        .filter(
            i ->
                schedule.take(
                    timestampOf.applyAsLong(i), (10 * i + delayMillis) * 1_000_000, periodMillis))
        .boxed()
        .toList();
  }

  @Test
  void replicasWithOtherClocksChooseTheSameEntries() {
    assertThat(probes(i -> EPOCH + 10 * i, 1000, 0))
        .hasSizeBetween(100, 101)
        .isEqualTo(probes(i -> EPOCH + 10 * i, 1000, -86_400_437));
  }

  @Test
  void aLongerPeriodChoosesAmongTheProbesOfAShorterOne() {
    assertThat(probes(i -> EPOCH + 10 * i, 4000, 0))
        .hasSizeBetween(25, 26)
        .isSubsetOf(probes(i -> EPOCH + 10 * i, 1000, 0));
  }

  @Test
  void logsThatBeginTogetherAreProbedEvenlyAfterwards() {
    long early =
        LongStream.range(0, 1000)
            .mapToObj(log -> new ProbeSchedule(64 * log))
            .filter(schedule -> schedule.take(EPOCH, 0, 64_000))
            .filter(schedule -> schedule.take(EPOCH + 16_000, 16 * SpanReporter.SECOND, 64_000))
            .count();
    assertThat(early).isBetween(249L, 251L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"absent", "racing", "falling", "random", "extreme"})
  void wrongTimestampsNeitherEndTheProbesNorMultiplyThem(String timestamps) {
    Random random = new Random(Long.getLong("test.seed", 35));
    LongUnaryOperator timestampOf =
        switch (timestamps) {
          case "absent" -> i -> -1;
          case "racing" -> i -> i * 3_600_000;
          case "falling" -> i -> EPOCH - 10 * i;
          case "random" -> i -> random.nextLong();
          default -> i -> i % 2 == 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
        };
    assertThat(probes(timestampOf, 1000, 0)).hasSizeBetween(30, 500);
  }
}
