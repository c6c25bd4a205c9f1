package io.meshspan.store.segment;

import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A cache with soft values that are invalidated when a version changes. Thread-safe. */
final class SoftCache<K, V> {
  private final LongSupplier version;
  private final Map<K, Entry<V>> entries = new ConcurrentHashMap<>();

  private record Entry<V>(long version, SoftReference<V> value) {}

  /**
   * Creates an empty cache.
   *
   * @param version changes when the values become invalid
   */
  SoftCache(LongSupplier version) {
    this.version = version;
  }

  /** Concurrent callers may each compute a value. */
  V get(K key, Supplier<V> loader) {
    long now = version.getAsLong();
    Entry<V> entry = entries.get(key);
    V value = entry == null || entry.version != now ? null : entry.value.get();
    if (value == null) {
      value = loader.get();
      entries.put(key, new Entry<>(now, new SoftReference<>(value)));
    }
    return value;
  }
}
