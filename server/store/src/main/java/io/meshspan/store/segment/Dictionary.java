package io.meshspan.store.segment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** A dictionary encoder: numbers distinct values from 0, in insertion order. */
final class Dictionary<T> {
  /** The estimated heap usage of an entry without its value. */
  private static final int ENTRY_BYTES = 64;

  private static final int MAX_IDENTITIES = 1 << 14;

  private final ToLongFunction<T> sizeOf;
  private final Map<T, Integer> numbers = new HashMap<>();
  private final IdentityHashMap<T, Integer> byIdentity = new IdentityHashMap<>();
  private final List<T> inOrder = new ArrayList<>();
  private long heapBytes;

  /**
   * Creates an empty dictionary.
   *
   * @param sizeOf estimates the heap usage of a value in bytes
   */
  Dictionary(ToLongFunction<T> sizeOf) {
    this.sizeOf = sizeOf;
  }

  int number(T value) {
    Integer known = numbers.get(value);
    if (known != null) {
      return known;
    }
    numbers.put(value, inOrder.size());
    inOrder.add(value);
    heapBytes += ENTRY_BYTES + sizeOf.applyAsLong(value);
    return inOrder.size() - 1;
  }

  /** Like {@link #number}, for objects that many spans share, and that are slow to compare. */
  int numberOfShared(T value) {
    Integer known = byIdentity.get(value);
    if (known == null) {
      known = number(value);
      if (byIdentity.size() == MAX_IDENTITIES) {
        byIdentity.clear();
      }
      byIdentity.put(value, known);
    }
    return known;
  }

  boolean has(T value) {
    return numbers.containsKey(value);
  }

  T get(int number) {
    return inOrder.get(number);
  }

  List<T> inOrder() {
    return inOrder;
  }

  /** The estimated heap usage in bytes. */
  long heapBytes() {
    return heapBytes;
  }
}
