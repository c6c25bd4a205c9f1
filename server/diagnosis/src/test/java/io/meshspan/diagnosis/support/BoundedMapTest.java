package io.meshspan.diagnosis.support;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class BoundedMapTest {
  private final AtomicInteger dropped = new AtomicInteger();

  /** A value is its time of use. Those of the first hour are spared. */
  private final BoundedMap<Long, Long> map =
      new BoundedMap<Long, Long>(100, at -> at, dropped::incrementAndGet).sparing(at -> at < HOUR);

  private void put(long from, int count) {
    for (long at = from; at < from + count; at++) {
      map.put(at, at, at);
    }
  }

  @Test
  void noiseDoesNotEvictASparedEntryHoweverIdle() {
    put(1, 1);
    put(2 * HOUR, 1_000);

    assertThat(map.get(1L)).isNotNull();
    assertThat(dropped).hasValue(1_001 - map.size());
  }

  @Test
  void sparedEntriesStayWithinTheLimit() {
    put(1, 1_000);

    assertThat(map.size()).isLessThanOrEqualTo(100);
    assertThat(dropped).hasValue(1_000 - map.size());
  }
}
