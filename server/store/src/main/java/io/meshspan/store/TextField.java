package io.meshspan.store;

import io.meshspan.store.model.Span;

/** The string fields of a span that {@link SpanPredicate.OnText} can test. */
public enum TextField {
  STATUS_MESSAGE,
  TRACE_STATE,
  EVENT_NAME;

  boolean has(Span span, String text) {
    return !text.isEmpty()
        && switch (this) {
          case STATUS_MESSAGE -> span.status().message().equals(text);
          case TRACE_STATE -> span.traceState().equals(text);
          case EVENT_NAME -> span.events().stream().anyMatch(event -> event.name().equals(text));
        };
  }
}
