package io.meshspan.model;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that drops its first entry when a new key exceeds its capacity. Not thread-safe. */
public final class CappedMap<K, V> extends LinkedHashMap<K, V> {
  private final int capacity;

  private CappedMap(int capacity, boolean isAccessOrder) {
    super(16, 0.75f, isAccessOrder);
    this.capacity = capacity;
  }

  /** Drops the key that was added first. */
  public static <K, V> Map<K, V> fifo(int capacity) {
    return new CappedMap<>(capacity, false);
  }

  /** Drops the least recently used key. */
  public static <K, V> Map<K, V> lru(int capacity) {
    return new CappedMap<>(capacity, true);
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > capacity;
  }
}
