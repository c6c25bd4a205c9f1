package io.meshspan.sdk.inflight;

import io.opentelemetry.sdk.trace.ReadableSpan;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Weak references to spans that have been open for a while. A span that is garbage-collected here
 * was never ended. Thread-safe.
 */
final class LongRunningSpans {
  /** Further spans are not tracked. */
  private static final int MAX_SPANS = 10_000;

  private final Map<Long, LeakCandidate<ReadableSpan>> spans = new ConcurrentHashMap<>();
  private final ReferenceQueue<ReadableSpan> collected = new ReferenceQueue<>();

  /** Adds a span; returns false if there are too many. */
  boolean add(long id, ReadableSpan span, String thread, String startedAt) {
    if (spans.size() >= MAX_SPANS) {
      return false;
    }
    spans.put(id, new LeakCandidate<>(span, id, span.getName(), thread, startedAt, collected));
    if (span.hasEnded()) { // concurrently, perhaps before it was added
      spans.remove(id);
    }
    return true;
  }

  boolean isEmpty() {
    return spans.isEmpty();
  }

  void remove(long id) {
    spans.remove(id);
  }

  /** Passes each open span and the name of its thread. */
  void forEach(BiConsumer<ReadableSpan, String> action) {
    for (LeakCandidate<ReadableSpan> candidate : spans.values()) {
      ReadableSpan span = candidate.get();
      if (span != null && !span.hasEnded()) {
        action.accept(span, candidate.thread);
      }
    }
  }

  /** Passes each span that was collected without being ended, once. */
  void drainLeaks(Consumer<LeakCandidate<?>> action) {
    for (Reference<?> next = collected.poll(); next != null; next = collected.poll()) {
      if (next instanceof LeakCandidate<?> leak && spans.remove(leak.spanId, leak)) {
        action.accept(leak);
      }
    }
  }
}
