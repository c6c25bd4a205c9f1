package io.meshspan.diagnosis;

import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Hands batches from receiving threads to the diagnosis. Bounded, and free of locks. */
final class SpanQueue {
  /** Half a second at the highest rates that a backend takes. */
  static final int MAX_SPANS = 50_000;

  private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final AtomicLong refused = new AtomicLong();

  private record Batch(List<Span> spans, long arrivedAt) {}

  /** Counts a batch as refused if the queue is full. */
  void offer(List<Span> spans, long now) {
    if (size.get() >= MAX_SPANS) {
      refused.addAndGet(spans.size());
    } else {
      size.addAndGet(spans.size());
      batches.add(new Batch(spans, now));
    }
  }

  /** Passes on what has arrived until now. Called by one thread. */
  void drainTo(Diagnosis diagnosis, long now) {
    for (int left = size.get(); left > 0 && !batches.isEmpty(); ) {
      Batch batch = batches.remove();
      size.addAndGet(-batch.spans().size());
      left -= batch.spans().size();
      diagnosis.observe(batch.spans(), batch.arrivedAt());
    }
    long skipped = refused.getAndSet(0);
    if (skipped > 0) {
      diagnosis.skip(skipped, now);
    }
  }
}
