package io.meshspan.testing;

import io.meshspan.linearizability.SpanHistory;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Keeps the clients' calls from their starts: a write may be read before it returns. Thread-safe.
 */
final class StartedOperations implements SpanProcessor {
  private final Queue<ReadableSpan> spans = new ConcurrentLinkedQueue<>();

  /** Adds the calls to the other ended spans. One that has not returned ends with the last one. */
  List<SpanData> addTo(Collection<SpanData> ended) {
    List<SpanData> all = new ArrayList<>();
    spans.forEach(it -> all.add(it.toSpanData()));
    long last =
        all.stream()
            .mapToLong(it -> Math.max(it.getStartEpochNanos(), it.getEndEpochNanos()))
            .max()
            .orElse(0);
    all.replaceAll(
        span ->
            span.hasEnded()
                ? span
                : new DelegatingSpanData(span) {
                  @Override
                  public long getEndEpochNanos() {
                    return last;
                  }
                });
    ended.stream().filter(it -> !it.getName().equals(SpanHistory.SPAN)).forEach(all::add);
    return all;
  }

  void clear() {
    spans.clear();
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {
    if (span.getName().equals(SpanHistory.SPAN)) {
      spans.add(span);
    }
  }

  @Override
  public boolean isStartRequired() {
    return true;
  }

  @Override
  public void onEnd(ReadableSpan span) {}

  @Override
  public boolean isEndRequired() {
    return false;
  }
}
