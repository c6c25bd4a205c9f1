package io.meshspan.store;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;

/** What all spans of a series have in common. Many spans of a store share one instance. */
public record SeriesKey(
    String name, SpanKind kind, Status.Code status, Resource resource, Scope scope) {
  public static SeriesKey of(Span span) {
    return new SeriesKey(
        span.name(), span.kind(), span.status().code(), span.resource(), span.scope());
  }
}
