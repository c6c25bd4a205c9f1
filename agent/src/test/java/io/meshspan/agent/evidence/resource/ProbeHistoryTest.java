package io.meshspan.agent.evidence.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.runtime.ShortageScope;
import io.meshspan.api.runtime.ShortageSign;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

final class ProbeHistoryTest {
  private int second;

  @Test
  void aLeakIsFoundAtHalfOfTheLimitAtAnyPace() {
    assertThat(shortAt(0.5, 1000, at -> 200 + 5 * at)).startsWith(60);
    assertThat(shortAt(0.5, 1000, at -> 200 + at / 4.0)).startsWith(1200);
  }

  @Test
  void aLeakWithoutALimitIsFoundOnceItIsManyfold() {
    assertThat(shortAt(0.5, Double.NaN, at -> 100 + Math.max(0, at - 1000)).get(0))
        .isBetween(1400, 1420);
  }

  @Test
  void aSawtoothAFillingCacheAndAStepAreNoShortage() {
    assertThat(shortAt(0.85, 1000, at -> 100 + at % 700)).isEmpty();
    assertThat(shortAt(0.85, 1000, at -> Math.min(800, 10 + at))).isEmpty();
    assertThat(shortAt(0.5, 1000, at -> at < 500 ? 100 : 800)).isEmpty();
  }

  @Test
  void aPauseWithinAReadingDoesNotInflateTheRate() {
    // One CPU is busy all the time. The reading at second 30 waits 40 s for a collection.
    DoubleSupplier cpuMillis = () -> 1000.0 * (second == 30 ? (second += 40) : second);
    ProbeHistory history =
        new ProbeHistory(
            new Probe(
                "processors",
                ShortageSign.USE,
                ShortageScope.PROCESS,
                10,
                300,
                cpuMillis,
                () -> 2000));
    history.read(() -> second);
    for (second = 10; second < 100; second += 10) {
      history.read(() -> second);
      assertThat(history.value).isEqualTo(1000);
    }
  }

  @Test
  void aShortageEndsSoonAfterItsGrowth() {
    assertThat(shortAt(0.5, 1000, at -> Math.min(700, 200 + 5 * at))).endsWith(120);
  }

  @Test
  void workStandsOutIfItIsManyfoldButNotAtAStartOrAtTwiceTheLoad() {
    IntToDoubleFunction usual = at -> 200 * at + 1500 * Math.min(at, 20);
    assertThat(shortAt(300, 4000, at -> usual.applyAsDouble(at) + 200 * Math.max(0, at - 80)))
        .isEmpty();
    assertThat(shortAt(300, 4000, at -> usual.applyAsDouble(at) + 1000 * Math.max(0, at - 80)))
        .startsWith(90, 100);
  }

  @Test
  void aFullHeapLastsOnlyIfLaterCollectionsLeaveItFull() {
    assertThat(heapShortAt(at -> at <= 100)).as("a job, then idle").containsExactly(100);
    assertThat(heapShortAt(at -> at <= 100 || at == 300)).containsExactly(100, 300);
    assertThat(heapShortAt(at -> at <= 100 || at % 50 == 0))
        .as("a collection every 50 s")
        .startsWith(100, 150, 200, 250, 260, 270)
        .endsWith(990);
    assertThat(heapShortAt(at -> at <= 200)).as("a long job").contains(210).endsWith(310);
  }

  /** The heap rises a little at first, and is full from second 100. */
  private List<Integer> heapShortAt(IntPredicate isCollected) {
    DoubleSupplier used = () -> second < 100 ? 10 + second / 10.0 : 950;
    ProbeHistory history =
        new ProbeHistory(
            new Probe(
                "heap",
                ShortageSign.USE,
                ShortageScope.PROCESS,
                10,
                0.85,
                used,
                () -> 1000,
                () -> isCollected.test(second)));
    List<Integer> times = new ArrayList<>();
    for (second = 0; second < 1000; second += 10) {
      if (history.read(() -> second)) {
        times.add(second);
      }
    }
    return times;
  }

  private List<Integer> shortAt(double floor, double limit, IntToDoubleFunction amount) {
    ProbeHistory history =
        new ProbeHistory(
            new Probe(
                "any",
                ShortageSign.USE,
                ShortageScope.PROCESS,
                10,
                floor,
                () -> amount.applyAsDouble(second),
                () -> limit));
    List<Integer> times = new ArrayList<>();
    for (second = 0; second < 3000; second += 10) {
      if (history.read(() -> second)) {
        times.add(second);
      }
    }
    return times;
  }
}
