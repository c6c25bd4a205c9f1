package io.meshspan.backend.metrics;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;

/** Spans of one trace. */
final class TestSpans {
  static final TraceId TRACE = new TraceId(0xa, 0xb);
  private static final long START = 1_764_000_000_000_000_000L;

  private TestSpans() {}

  static Span span(String service, SpanKind kind, long id, long parent, Attribute... attributes) {
    return lasting(20_000_000, service, kind, id, parent, attributes);
  }

  static Span lasting(
      long nanos, String service, SpanKind kind, long id, long parent, Attribute... attributes) {
    return Span.builder(TRACE, new SpanId(id), "raft.commit")
        .times(START, START + nanos)
        .kind(kind)
        .parent(parent == 0 ? Optional.empty() : Optional.of(new SpanId(parent)))
        .resource(Resource.ofService(service))
        .attributes(List.of(attributes))
        .build();
  }

  static Span failed(String service, SpanKind kind, long id, long parent) {
    return Span.builder(TRACE, new SpanId(id), "raft.commit")
        .times(START, START + 1)
        .kind(kind)
        .parent(Optional.of(new SpanId(parent)))
        .resource(Resource.ofService(service))
        .status(new Status(Status.Code.ERROR, "lost"))
        .build();
  }
}
