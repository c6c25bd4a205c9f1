package io.meshspan.store.segment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Distinct values, numbered from 0 in the order of their addition. */
final class Dictionary<T> {
  /** The estimated heap usage of an entry without its value. */
  private static final int ENTRY_BYTES = 64;

  private final ToLongFunction<T> weigh;
  private final Map<T, Integer> numbers = new HashMap<>();
  private final List<T> inOrder = new ArrayList<>();
  private long weight;

  /**
   * An empty dictionary.
   *
   * @param weigh estimates the heap usage of a value in bytes
   */
  Dictionary(ToLongFunction<T> weigh) {
    this.weigh = weigh;
  }

  int number(T what) {
    Integer known = numbers.get(what);
    if (known != null) {
      return known;
    }
    numbers.put(what, inOrder.size());
    inOrder.add(what);
    weight += ENTRY_BYTES + weigh.applyAsLong(what);
    return inOrder.size() - 1;
  }

  boolean has(T what) {
    return numbers.containsKey(what);
  }

  T get(int number) {
    return inOrder.get(number);
  }

  List<T> inOrder() {
    return inOrder;
  }

  /** The estimated heap usage in bytes. */
  long weight() {
    return weight;
  }
}
