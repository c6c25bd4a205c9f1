package io.meshspan.sdk.pause;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class PauseFilterTest {
  private static final long MS = 1_000_000;
  private static final long SLEEP = 100 * MS;

  /** The monotonic clock has any origin, and may overflow. */
  private static final long ORIGIN = Long.MAX_VALUE - 1_500 * MS;

  private final PauseFilter filter = new PauseFilter(200 * MS, ORIGIN);
  private final List<Pause> reported = new ArrayList<>();
  private long now = ORIGIN;

  private void wake(long lateMillis, long gcMillis) {
    long slept = now;
    now += SLEEP + lateMillis * MS;
    filter.add(
        Pause.of(slept, slept + SLEEP, now, Map.of("Copy", gcMillis * MS), OptionalLong.empty()),
        slept);
    if (filter.due().isPresent()) {
      reported.add(filter.due().get());
      filter.onReported();
    }
  }

  private void runFor(int millis) {
    for (int i = 0; i < millis / 100; i++) {
      wake(0, 0);
    }
  }

  @Test
  void aPauseIsReportedFromTheThresholdOn() {
    wake(199, 0);
    runFor(2_000);
    wake(200, 0);
    runFor(100);

    assertThat(reported).extracting(Pause::length).containsExactly(200 * MS);
  }

  @Test
  void aCollectionThatBeganDuringTheSleepHasItsWholeLength() {
    wake(130, 220);
    runFor(100);

    assertThat(reported).hasSize(1);
    assertThat(reported.get(0).start()).isEqualTo(ORIGIN + 10 * MS);
    assertThat(reported.get(0).length()).isEqualTo(220 * MS);
    assertThat(reported.get(0).collector()).contains("Copy");
  }

  @Test
  void aCollectorThatRanByCoincidenceIsNotNamed() {
    wake(4_000, 3);
    runFor(100);

    assertThat(reported.get(0).gcTime()).hasValue(3 * MS);
    assertThat(reported.get(0).collector()).isEmpty();
  }

  @Test
  void frequentShortCollectionsAreNoPause() {
    for (int i = 0; i < 600; i++) {
      wake(10, 40);
    }

    assertThat(reported).isEmpty();
    assertThat(filter.remainder()).isEmpty();
  }

  @Test
  void aStormOfShortCollectionsIsSummedUpOnceASecond() {
    for (int i = 0; i < 500; i++) {
      wake(20, 110); // a minute in all
    }
    runFor(1_100);

    assertThat(reported).hasSizeBetween(50, 61);
    assertThat(reported.stream().mapToLong(each -> each.gcTime().orElseThrow()).sum())
        .isEqualTo(500 * 110 * MS);
    assertThat(reported).allMatch(each -> each.stoodStill() < each.length());
  }

  @Test
  void pausesBeyondOneASecondAreSummedUpAndNotLost() {
    for (int i = 0; i < 150; i++) {
      wake(200, 0);
      runFor(100); // a minute in all
    }
    runFor(1_100);

    assertThat(reported).hasSizeBetween(50, 61);
    assertThat(reported.stream().mapToLong(Pause::stoodStill).sum()).isEqualTo(150 * 200 * MS);
  }

  @Test
  void longCollectionsInARowAreReportedOneByOne() {
    wake(3_950, 4_000);
    wake(3_900, 4_000);
    runFor(1_100);

    assertThat(reported).extracting(Pause::length).containsExactly(4_000 * MS, 4_000 * MS);
  }

  @Test
  void theLastPauseIsLeftForTheShutdown() {
    wake(900, 0);

    assertThat(reported).isEmpty();
    assertThat(filter.remainder().map(Pause::length)).contains(900 * MS);
  }

  @Test
  void noCauseIsLongerThanItsPause() {
    Pause pause = Pause.of(0, SLEEP, 500 * MS, Map.of("Copy", 501 * MS), OptionalLong.of(900 * MS));

    assertThat(pause.length()).isEqualTo(500 * MS);
    assertThat(pause.gcTime()).hasValue(500 * MS);
    assertThat(pause.throttled()).hasValue(500 * MS);
  }
}
