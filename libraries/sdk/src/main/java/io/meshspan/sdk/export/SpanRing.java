package io.meshspan.sdk.export;

import io.opentelemetry.sdk.trace.ReadableSpan;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;

/**
 * Lock-free ring buffer of ended spans, with many producers, the application's threads, and one
 * consumer at a time. Positions count the spans since the start.
 */
final class SpanRing {
  private final AtomicReferenceArray<ReadableSpan> slots;
  private final int mask;
  private final AtomicLong tail = new AtomicLong();
  private final AtomicLong head = new AtomicLong();

  SpanRing(int capacity) {
    int size = capacity <= 1 ? 1 : Integer.highestOneBit(capacity - 1) << 1;
    this.slots = new AtomicReferenceArray<>(size);
    this.mask = size - 1;
  }

  /**
   * Adds a span, unless the buffer has {@code limit} spans.
   *
   * @return the number of spans in the buffer; 0 if it was full
   */
  int offer(ReadableSpan span, int limit) {
    long at;
    int size;
    do {
      at = tail.get();
      size = (int) (at - head.get());
      if (size >= limit) {
        return 0;
      }
    } while (!tail.compareAndSet(at, at + 1));
    slots.setRelease((int) at & mask, span);
    return size + 1;
  }

  /** Removes the oldest span; null if there is none or if it is still being added. */
  ReadableSpan poll() {
    long at = head.get();
    int slot = (int) at & mask;
    ReadableSpan span = slots.getAcquire(slot);
    if (span != null) {
      slots.setPlain(slot, null);
      head.setRelease(at + 1);
    }
    return span;
  }

  /** Must not run concurrently with {@link #poll}. */
  void forEach(Consumer<ReadableSpan> action) {
    long end = tail.get();
    for (long at = head.get(); at < end; at++) {
      ReadableSpan span = slots.getAcquire((int) at & mask);
      if (span != null) {
        action.accept(span);
      }
    }
  }

  int size() {
    long start = head.get();
    return (int) (tail.get() - start);
  }

  long head() {
    return head.get();
  }

  long tail() {
    return tail.get();
  }
}
