package io.meshspan.backend.metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Series by their labels, up to a limit; all others share an overflow series. Series are never
 * removed, so that counters never decrease. Thread-safe.
 */
final class BoundedSeries<K, S> {
  private final Map<K, S> byLabels = new ConcurrentHashMap<>();
  private final int maxSeries;
  private final Supplier<S> factory;
  private final S overflow;

  BoundedSeries(int maxSeries, Supplier<S> factory) {
    this.maxSeries = maxSeries;
    this.factory = factory;
    this.overflow = factory.get();
  }

  S get(K labels) {
    S known = byLabels.get(labels);
    if (known != null) {
      return known;
    }
    return byLabels.size() < maxSeries ? create(labels) : overflow;
  }

  private synchronized S create(K labels) {
    S known = byLabels.get(labels);
    if (known != null) {
      return known;
    }
    if (byLabels.size() >= maxSeries) {
      return overflow;
    }
    S created = factory.get();
    byLabels.put(labels, created);
    return created;
  }

  S overflow() {
    return overflow;
  }

  void forEach(BiConsumer<K, S> visitor) {
    byLabels.forEach(visitor);
  }
}
