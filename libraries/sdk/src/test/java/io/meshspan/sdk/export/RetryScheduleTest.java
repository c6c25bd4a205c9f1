package io.meshspan.sdk.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RetryScheduleTest {
  private final RetrySchedule schedule = new RetrySchedule();

  private Duration pause() {
    return Duration.ofNanos(schedule.notBefore() - System.nanoTime());
  }

  @Test
  void delaysGrowToTenSeconds() {
    schedule.failed(Duration.ZERO);
    assertThat(pause()).isLessThanOrEqualTo(Duration.ofMillis(500));
    for (int i = 0; i < 100; i++) {
      schedule.failed(Duration.ZERO);
    }
    assertThat(pause()).isBetween(Duration.ofSeconds(4), Duration.ofSeconds(10));
    assertThat(schedule.isThrottled()).isFalse();

    schedule.reset();
    assertThat(schedule.isPaused()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"PT20S, PT19S, PT21S", "PT87600H, PT4M59S, PT5M1S"})
  void theDelayOfTheBackendIsRespectedUpToALimit(
      Duration requested, Duration least, Duration most) {
    schedule.failed(requested);

    assertThat(pause()).isBetween(least, most);
    assertThat(schedule.isThrottled()).isTrue();
  }

  @Test
  void aBatchIsDeferredAfterFiveFailuresAndTheNextOnesAfterOneUntilASuccess() {
    for (int attempt = 1; attempt < 5; attempt++) {
      assertThat(schedule.shouldDefer()).isFalse();
      schedule.failed(Duration.ZERO);
    }
    assertThat(schedule.shouldDefer()).isTrue();
    assertThat(schedule.defer(Duration.ZERO)).isTrue();
    assertThat(schedule.isPaused()).as("another one may do better").isFalse();

    assertThat(schedule.shouldDefer()).isTrue();
    assertThat(schedule.defer(Duration.ZERO)).isFalse();
    assertThat(pause()).as("it is the backend").isGreaterThan(Duration.ofSeconds(3));

    schedule.reset();
    assertThat(schedule.shouldDefer()).isFalse();
  }
}
