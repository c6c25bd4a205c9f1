package io.meshspan.instrumentation.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FlushTimerTest {
  private static final long MILLI = 1_000_000;

  private final FlushTimer timer = new FlushTimer();
  private final long start = System.nanoTime();

  @Test
  void aFlushLastsUntilTheLogHasItsIndexAndIsReportedOnce() {
    assertThat(timer.start(7, start)).isTrue();
    timer.observe(6, 8, start + 100 * MILLI);
    assertThat(timer.take()).isEmpty();

    timer.observe(7, 8, start + 200 * MILLI);

    assertThat(timer.take()).hasValue(0.2);
    assertThat(timer.take()).isEmpty();
  }

  @Test
  void onlyASampleOfFlushesIsMeasured() {
    assertThat(timer.start(7, start)).isTrue();
    timer.observe(7, 8, start + MILLI);

    assertThat(timer.start(8, start + 100 * MILLI)).isFalse();
    assertThat(timer.start(9, start + 300 * MILLI)).isTrue();
  }

  @Test
  void aTruncatedEntryIsNotWaitedFor() {
    assertThat(timer.start(7, start)).isTrue();

    timer.observe(4, 5, start + MILLI);

    assertThat(timer.isRunning()).isFalse();
    assertThat(timer.take()).isEmpty();
  }
}
