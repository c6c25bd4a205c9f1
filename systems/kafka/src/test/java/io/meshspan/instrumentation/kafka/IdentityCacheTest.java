package io.meshspan.instrumentation.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class IdentityCacheTest {
  private final IdentityCache<String> cache = new IdentityCache<>(1);
  private final Object partition = new PartitionName("orders", 0);
  private final Object recreated = new PartitionName("orders", 0);

  @Test
  void anEqualKeyInTheSameSlotGetsNoValueAndEvictsTheOther() {
    cache.put(partition, "old");
    assertThat(cache.get(partition)).isEqualTo("old");
    assertThat(cache.get(recreated)).isNull();

    cache.put(recreated, "new");
    assertThat(cache.get(recreated)).isEqualTo("new");
    assertThat(cache.get(partition)).isNull();
  }

  @Test
  void aRemovedKeyGetsNoValue() {
    cache.put(partition, "old");
    cache.remove(partition);

    assertThat(cache.get(partition)).isNull();
  }
}
