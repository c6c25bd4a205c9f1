package io.meshspan.store;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;

/** Identifies a series: the spans with equal name, kind, status, resource and scope. */
public record SeriesKey(
    String name, SpanKind kind, Status.Code status, Resource resource, Scope scope) {
  public static SeriesKey of(Span span) {
    return new SeriesKey(
        span.name(), span.kind(), span.status().code(), span.resource(), span.scope());
  }
}
