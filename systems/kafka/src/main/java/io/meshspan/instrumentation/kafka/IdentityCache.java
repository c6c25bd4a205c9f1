package io.meshspan.instrumentation.kafka;

import java.lang.ref.WeakReference;

/**
 * A direct-mapped cache for hooks that run for every batch. Unlike a map it calls no method of the
 * key and touches few cache lines, which are usually cold when a hook runs. A value may be evicted
 * at any time. Thread-safe.
 */
final class IdentityCache<V> {
  private static final class Entry<V> extends WeakReference<Object> {
    final V value;

    Entry(Object key, V value) {
      super(key);
      this.value = value;
    }
  }

  private final Entry<V>[] entries;

  /** The number of slots must be a power of two. */
  @SuppressWarnings("unchecked")
  IdentityCache(int slots) {
    entries = (Entry<V>[]) new Entry<?>[slots];
  }

  /** Null if the key is not cached. */
  V get(Object key) {
    Entry<V> entry = entries[slotOf(key)];
    return entry != null && entry.get() == key ? entry.value : null;
  }

  void put(Object key, V value) {
    entries[slotOf(key)] = new Entry<>(key, value);
  }

  /** May evict another key. */
  void remove(Object key) {
    entries[slotOf(key)] = null;
  }

  private int slotOf(Object key) {
    return System.identityHashCode(key) & (entries.length - 1);
  }
}
