package io.meshspan.diagnosis;

import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A bounded, lock-free queue of batches from the receiving threads to the diagnosis thread. */
public final class SpanQueue {
  /** Half a second of spans at a backend's highest ingestion rate. */
  static final int MAX_SPANS = 50_000;

  private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final AtomicLong refused = new AtomicLong();

  private record Batch(List<Span> spans, long arrivedAt) {}

  /** Adds a batch, or counts its spans as dropped if the queue is full. */
  public void offer(List<Span> spans, long now) {
    if (size.get() >= MAX_SPANS) {
      refused.addAndGet(spans.size());
    } else {
      size.addAndGet(spans.size());
      batches.add(new Batch(spans, now));
    }
  }

  /** Passes the queued batches to the diagnosis. Only one thread may call it. */
  public void drainTo(Diagnosis diagnosis, long now) {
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
