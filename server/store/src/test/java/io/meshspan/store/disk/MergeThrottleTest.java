package io.meshspan.store.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MergeThrottleTest {
  private final List<Long> pauses = new ArrayList<>();
  private long now;

  private MergeThrottle throttle(double urgency) {
    return new MergeThrottle(
        () -> urgency,
        () -> now,
        nanos -> {
          pauses.add(nanos);
          now += nanos;
        });
  }

  @ParameterizedTest
  @CsvSource({"0, 400", "0.5, 200", "1, 0", "3, 0"})
  void pausesShrinkAsTheMergeBecomesUrgent(double urgency, long pause) {
    MergeThrottle throttle = throttle(urgency);

    for (int i = 0; i < 5; i++) {
      now += 100;
      throttle.onMerged(MergeThrottle.SPANS_BETWEEN_PAUSES / 2);
    }

    assertThat(pauses).containsExactly(pause, pause);
  }

  @Test
  void aSuspensionOfTheMachineCausesNoLongPause() {
    MergeThrottle throttle = throttle(0);

    now += 1_000 * MergeThrottle.MAX_PAUSE_NANOS;
    throttle.onMerged(MergeThrottle.SPANS_BETWEEN_PAUSES);

    assertThat(pauses).containsExactly(MergeThrottle.MAX_PAUSE_NANOS);
  }
}
