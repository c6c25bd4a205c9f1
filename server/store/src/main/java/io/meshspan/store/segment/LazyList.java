package io.meshspan.store.segment;

import java.util.AbstractList;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * An unmodifiable list that computes each element when it is first read. Threads may share it if
 * the source is thread-safe and the elements are immutable; each may then compute its own copy.
 */
final class LazyList<T> extends AbstractList<T> implements RandomAccess {
  private final Object[] elements;
  private final IntFunction<T> source;
  private final Predicate<T> isCached;

  LazyList(int size, IntFunction<T> source) {
    this(size, element -> true, source);
  }

  /** Computes an element again for each read, unless {@code isCached} accepts it. */
  LazyList(int size, Predicate<T> isCached, IntFunction<T> source) {
    this.isCached = isCached;
    this.elements = new Object[size];
    this.source = source;
  }

  @Override
  @SuppressWarnings("unchecked") // all elements are from the source
  public T get(int index) {
    T element = (T) elements[index];
    if (element == null) {
      element = source.apply(index);
      elements[index] = isCached.test(element) ? element : null;
    }
    return element;
  }

  @Override
  public int size() {
    return elements.length;
  }
}
