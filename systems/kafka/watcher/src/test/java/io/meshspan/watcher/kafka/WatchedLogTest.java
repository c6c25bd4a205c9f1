package io.meshspan.watcher.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WatchedLogTest {
  private static final long HOUR = 3_600_000;

  private final List<Long> timestamps = new ArrayList<>();
  private long now = 1_800_000_000_000L;
  private int start;
  private WatchedLog log;

  private void write(int records, long age) {
    timestamps.addAll(Collections.nCopies(records, now - age));
  }

  /** Returns the number of searches. */
  private int read(long committed, int maxSearches) {
    int end = timestamps.size();
    log = log == null ? new WatchedLog(1, end, now) : log;
    log.update(start, end, end, now);
    int searches = 0;
    for (; searches < maxSearches && log.nextQuestion(List.of(committed)).isPresent(); searches++) {
      long time = log.nextQuestion(List.of(committed)).orElseThrow();
      int found =
          IntStream.range(start, end)
              .filter(each -> timestamps.get(each) >= time)
              .findFirst()
              .orElse(-1);
      log.answer(time, found, found < 0 ? -1 : timestamps.get(found));
    }
    now += 10_000;
    return searches;
  }

  @Test
  void anAgeIsRightWithinAPercentHoweverUnevenTheWritesWere() {
    Random random = new Random(Long.getLong("test.seed", 1));
    for (int round = 0; round < 200; round++) {
      timestamps.clear();
      log = null;
      for (long age = 200 * HOUR;
          age > 1000;
          age = (long) (age * Math.pow(random.nextDouble(), 0.2))) {
        write(2 + random.nextInt(20), age);
      }
      int committed = random.nextInt(timestamps.size() - 1);
      long seconds = (now - timestamps.get(committed + 1)) / 1000;

      assertThat(read(committed, 100)).isLessThan(15);
      assertThat(log.ageAt(committed).exact()).isCloseTo(seconds, within(3 + seconds / 100));
      assertThat(read(committed, 100)).isZero();
    }
  }

  @Test
  void anUnfinishedSearchGivesALowerBound() {
    write(10, 50 * HOUR);
    write(10, 2 * HOUR);
    read(15, 3);

    assertThat(log.ageAt(15).exact()).isEqualTo(-1);
    assertThat(log.ageAt(15).atLeast()).isBetween(60L, 7200L);
  }

  @Test
  void aDeletedRecordIsAtLeastAsOldAsTheOldestOne() {
    write(10, 50 * HOUR);
    write(10, 2 * HOUR);
    start = 10;
    read(3, 30);

    assertThat(log.ageAt(3).atLeast()).isBetween(7100L, 7200L);
  }

  @Test
  void timestampsAreIgnoredIfNewRecordsSeemOld() {
    for (int i = 0; i < 3; i++) {
      write(10, 72 * HOUR);
      read(3, 30);
    }

    assertThat(log.ageAt(3)).isEqualTo(new WatchedLog.Age(-1, 20));
  }

  @Test
  void theyAreTrustedIfNewRecordsAreNew() {
    write(10, 2 * HOUR);
    read(3, 30);
    write(10, 0);
    read(3, 30);

    assertThat(log.ageAt(3).exact()).isBetween(7130L, 7210L);
  }

  @Test
  void timestampsInTheFutureGiveOnlyALowerBound() {
    write(10, -HOUR);
    read(3, 30);
    read(3, 30);

    assertThat(log.ageAt(3)).isEqualTo(new WatchedLog.Age(-1, 10));
  }

  @Test
  void aGroupThatKeepsUpCostsNoSearch() {
    for (int i = 0; i < 100; i++) {
      assertThat(read(Math.max(0, timestamps.size() - 50), 30)).isZero();
      write(10, 0);
    }
  }

  @Test
  void aFewWritesAfterTheLastCommitMayBeAbortedButSteadyOnesAreNot() {
    write(12, 0);
    read(11, 0);
    for (int writes = 1; writes < 6; writes++) {
      write(6, 0);
      IntStream.range(0, 4).forEach(any -> read(11, 0));

      assertThat(log.mayEndWithMarkers(11)).isEqualTo(writes <= 3);
    }
  }

  @Test
  void anAbortedTailMayBeginBetweenTwoReadings() {
    write(50, 0);
    read(50, 0);
    write(100 + 151, 0);
    read(150, 0);
    write(151, 0);
    IntStream.range(0, 4).forEach(any -> read(150, 0));

    assertThat(log.mayEndWithMarkers(150)).isTrue();
    assertThat(log.mayEndWithMarkers(20)).as("behind at the first reading").isFalse();
  }
}
