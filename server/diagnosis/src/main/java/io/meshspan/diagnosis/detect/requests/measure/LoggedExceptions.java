package io.meshspan.diagnosis.detect.requests.measure;

import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.model.CappedMap;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The latest exceptions that arrived as log records, for failed spans that have no such event. */
final class LoggedExceptions {
  /** Enough for 1,000 failures/s between two exports of spans. */
  private static final int MAX_SPANS = 5_000;

  private final Map<Long, Event> bySpan = CappedMap.fifo(MAX_SPANS);

  /** Remembers the exception of a {@link LogSpans log record}. Returns false if it has none. */
  boolean add(Span record) {
    Optional<SpanId> owner = LogSpans.owner(record);
    Optional<Event> exception = SpanErrors.reduced(record);
    if (owner.isEmpty() || exception.isEmpty()) {
      return false;
    }
    bySpan.merge(
        SpanKeys.of(record.traceId(), owner.get()),
        exception.get(),
        (one, other) -> one.epochNanos() > other.epochNanos() ? one : other);
    return true;
  }

  static boolean isMissingIn(Span span) {
    return SpanOutcome.hasError(span) && span.lastException().isEmpty();
  }

  /** Returns the span with its logged exception as an event, or unchanged. */
  Span addTo(Span span) {
    Event logged = !bySpan.isEmpty() && isMissingIn(span) ? bySpan.get(SpanKeys.of(span)) : null;
    return logged == null
        ? span
        : span.withEvents(Stream.concat(span.events().stream(), Stream.of(logged)).toList());
  }
}
