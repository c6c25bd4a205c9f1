package io.meshspan.diagnosis.support;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * A map of bounded size that evicts the least important entries, and among them the least recently
 * used.
 *
 * @param <K> the key
 * @param <V> the value, which holds the time of its last use
 */
public final class BoundedMap<K, V> {
  /** An entry that was used within this time is not idle. */
  private static final long ACTIVE = MINUTE;

  private final Map<K, V> entries = new HashMap<>();
  private final int limit;
  private final ToLongFunction<V> usedAt;
  private final Runnable onActiveEvicted;
  private final Consumer<V> onEvicted;
  private ToIntFunction<V> importance = any -> 0;

  private record Candidate<K, V>(K key, V value, int importance, long usedAt) {}

  /** Creates a map whose values need no cleanup. */
  public BoundedMap(int limit, ToLongFunction<V> usedAt, Runnable onActiveEvicted) {
    this(limit, usedAt, onActiveEvicted, value -> {});
  }

  /**
   * Creates a map.
   *
   * @param onActiveEvicted runs for each evicted entry that was important or not idle
   * @param onEvicted receives each evicted value
   */
  public BoundedMap(
      int limit, ToLongFunction<V> usedAt, Runnable onActiveEvicted, Consumer<V> onEvicted) {
    this.limit = limit;
    this.usedAt = usedAt;
    this.onActiveEvicted = onActiveEvicted;
    this.onEvicted = onEvicted;
  }

  /** Keeps noise from evicting the values that carry an alert, or soon may. Returns this map. */
  public BoundedMap<K, V> sparing(Predicate<V> mayAlert) {
    return rankedBy(value -> mayAlert.test(value) ? 1 : 0);
  }

  /** Evicts values of higher importance only after all of lower importance. Returns this map. */
  public BoundedMap<K, V> rankedBy(ToIntFunction<V> importanceOfValue) {
    importance = importanceOfValue;
    return this;
  }

  /** Returns null if there is none. */
  public V get(K key) {
    return entries.get(key);
  }

  public V getOrAdd(K key, Function<K, V> create, long now) {
    V value = entries.get(key);
    if (value == null) {
      if (entries.size() >= limit) {
        evict(now);
      }
      value = create.apply(key);
      entries.put(key, value);
    }
    return value;
  }

  public void put(K key, V value, long now) {
    entries.remove(key);
    var unused = getOrAdd(key, any -> value, now);
  }

  /** Evicts 2 % at a time, because finding the oldest entries takes a full scan. */
  private void evict(long now) {
    Comparator<Candidate<K, V>> order =
        Comparator.<Candidate<K, V>>comparingInt(Candidate::importance)
            .thenComparingLong(Candidate::usedAt);
    int count = 1 + limit / 50;
    Queue<Candidate<K, V>> least = new PriorityQueue<>(order.reversed());
    entries.forEach(
        (key, value) -> {
          var each =
              new Candidate<>(key, value, importance.applyAsInt(value), usedAt.applyAsLong(value));
          if (least.size() < count) {
            least.add(each);
          } else if (order.compare(each, least.element()) < 0) {
            least.remove();
            least.add(each);
          }
        });
    List<Candidate<K, V>> oldest = least.stream().sorted(order).toList();

    for (Candidate<K, V> each : oldest) {
      if (now - each.usedAt() < ACTIVE || each.importance() > 0) {
        if (entries.size() < limit && now - oldest.get(0).usedAt() >= ACTIVE) {
          return; // the idle ones have made room
        }
        onActiveEvicted.run();
      }
      entries.remove(each.key());
      onEvicted.accept(each.value());
    }
  }

  public int size() {
    return entries.size();
  }

  public void remove(K key) {
    entries.remove(key);
  }

  public void removeKeys(Predicate<K> isRemoved) {
    entries.keySet().removeIf(isRemoved);
  }

  /** A view that supports removal. */
  public Collection<V> values() {
    return entries.values();
  }
}
