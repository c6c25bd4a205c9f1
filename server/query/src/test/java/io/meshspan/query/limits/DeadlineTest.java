package io.meshspan.query.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeadlineTest {
  private long now;
  private double work;
  private final Deadline deadline =
      new Deadline(Duration.ofNanos(100), () -> now, () -> (long) work);

  private long timeOfExpiry(double cores) {
    while (!deadline.isExpired()) {
      now++;
      work += cores;
    }
    return now;
  }

  @ParameterizedTest
  @CsvSource({"2, 101", "1, 101", "0.5, 202", "0.25, 404", "0, 601"})
  void theTimeWithoutAProcessorExtendsItUpToSixTimes(double cores, long expiry) {
    assertThat(timeOfExpiry(cores)).isEqualTo(expiry);
  }

  @Test
  void aPauseDoesNotCount() {
    deadline.pauseDuring(() -> now += 1_000);

    assertThat(timeOfExpiry(1)).isEqualTo(1_101);
  }
}
