package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A trace with at least one span.
 *
 * @param spans in the order of {@link #BY_START}
 */
public record Trace(TraceId id, List<Span> spans) {
  /** By start, id, kind and service. */
  public static final Comparator<Span> BY_START =
      Comparator.comparingLong(Span::startEpochNanos)
          .thenComparing(span -> span.spanId().bits())
          .thenComparing(Span::kind)
          .thenComparing(Span::service);

  public Trace {
    requireNonNull(id, "id");
    spans = List.copyOf(spans);
    if (spans.isEmpty()) {
      throw new IllegalArgumentException("trace " + id + " has no span");
    }
  }

  public long startEpochNanos() {
    return spans.get(0).startEpochNanos();
  }

  /** The latest end of a span. */
  public long endEpochNanos() {
    long end = 0;
    for (Span span : spans) {
      end = Math.max(end, span.startEpochNanos() + span.durationNanos());
    }
    return end;
  }

  /** The earliest span without a parent; empty if it is missing. */
  public Optional<Span> root() {
    for (Span span : spans) {
      if (span.parent().isEmpty()) {
        return Optional.of(span);
      }
    }
    return Optional.empty();
  }
}
