package io.meshspan.store.memtable;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Numbers distinct values from 0. One writer, many readers. */
final class ValueTable<T> {
  private final Map<T, Integer> numbers = new HashMap<>();
  private volatile Object[] values = new Object[16];
  private T last;
  private int lastNumber;

  /** Returns a value's number, or -1. Only for the writer. */
  int find(T value) {
    return numbers.getOrDefault(value, -1);
  }

  /** Returns a value's number, and adds the value if it is new. */
  @SuppressWarnings("ReferenceEquality") // The map finds equal values.
  int add(T value) {
    if (value == last) {
      return lastNumber;
    }
    int number = find(value);
    if (number < 0) {
      number = numbers.size();
      if (number == values.length) {
        values = Arrays.copyOf(values, 2 * number);
      }
      values[number] = value;
      numbers.put(value, number);
    }
    last = value;
    lastNumber = number;
    return number;
  }

  /** Only for the writer. */
  int size() {
    return numbers.size();
  }

  @SuppressWarnings("unchecked") // there are no arrays of a generic type
  T get(int number) {
    return (T) values[number];
  }
}
