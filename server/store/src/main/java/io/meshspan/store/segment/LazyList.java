package io.meshspan.store.segment;

import java.util.AbstractList;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/** An unmodifiable list that computes each element when it is first read. Not thread-safe. */
final class LazyList<T> extends AbstractList<T> implements RandomAccess {
  private final Object[] elements;
  private final IntFunction<T> source;

  LazyList(int size, IntFunction<T> source) {
    this.elements = new Object[size];
    this.source = source;
  }

  @Override
  @SuppressWarnings("unchecked") // all elements are from the source
  public T get(int index) {
    if (elements[index] == null) {
      elements[index] = source.apply(index);
    }
    return (T) elements[index];
  }

  @Override
  public int size() {
    return elements.length;
  }
}
