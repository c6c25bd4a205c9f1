package io.meshspan.sdk.inflight;

import io.opentelemetry.sdk.trace.ReadableSpan;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;

/**
 * Lock-free storage for recently started spans. Each thread uses a few adjacent slots, for
 * locality. Most spans end while they are here, which costs no allocation. Thread-safe.
 */
final class RecentSpanSlots {
  private static final int PER_THREAD = 16; // may be shared by several threads
  private static final int SIZE = 256 * PER_THREAD;

  private final AtomicReferenceArray<ReadableSpan> spans = new AtomicReferenceArray<>(SIZE);
  // Benign race: a span may briefly seem to belong to the previous thread of its slot.
  private final AtomicLongArray threads = new AtomicLongArray(SIZE);

  private static int first(long thread) {
    return (int) thread * PER_THREAD & (SIZE - 1);
  }

  /** Adds a span on the thread that starts it; returns false if there is no free slot. */
  boolean put(ReadableSpan span) {
    long thread = Thread.currentThread().getId();
    int first = first(thread);
    for (int at = first; at < first + PER_THREAD; at++) {
      ReadableSpan occupant = spans.getPlain(at);
      if ((occupant == null || occupant.hasEnded()) && spans.compareAndSet(at, occupant, span)) {
        threads.setPlain(at, thread);
        return true;
      }
    }
    return false;
  }

  /**
   * Removes a span; returns false if it was not found. A span that ends on another thread is not
   * found, and is removed by the next {@link #sweep} or start.
   */
  boolean remove(ReadableSpan span) {
    int first = first(Thread.currentThread().getId());
    for (int at = first; at < first + PER_THREAD; at++) {
      if (spans.getPlain(at) == span) {
        return spans.compareAndSet(at, span, null);
      }
    }
    return false;
  }

  /** Passes each open span and the ID of its thread. */
  void forEach(Visitor visitor) {
    for (int at = 0; at < SIZE; at++) {
      ReadableSpan span = spans.getAcquire(at);
      if (span != null && !span.hasEnded()) {
        visitor.visit(span, threads.getOpaque(at));
      }
    }
  }

  /**
   * Passes each open span, and removes those that have ended or that the visitor accepts.
   *
   * @param ended called for an accepted span that its thread ended and removed concurrently
   */
  void sweep(Visitor visitor, Consumer<ReadableSpan> ended) {
    for (int at = 0; at < SIZE; at++) {
      ReadableSpan span = spans.getAcquire(at);
      if (span == null) {
        continue;
      }
      boolean hasEnded = span.hasEnded();
      if ((hasEnded || visitor.visit(span, threads.getOpaque(at)))
          && !spans.compareAndSet(at, span, null)
          && !hasEnded) {
        ended.accept(span);
      }
    }
  }

  interface Visitor {
    /** Returns whether to remove the span. */
    boolean visit(ReadableSpan span, long thread);
  }
}
