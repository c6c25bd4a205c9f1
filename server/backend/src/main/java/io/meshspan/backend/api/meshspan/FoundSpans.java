package io.meshspan.backend.api.meshspan;

import io.meshspan.model.Json;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.protocols.SpanSearch;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.List;

/** The response of the route {@code spans}. */
record FoundSpans(List<Row> spans, boolean isPartial) {
  record Row(
      TraceId traceId,
      SpanId spanId,
      String name,
      SpanKind kind,
      String node,
      MeshId mesh,
      @Json.UnixNano long start,
      long durationNanos,
      @Json.OmitUnknown String error,
      List<Attribute> attributes,
      List<EventRow> events,
      List<TraceId> linkedTraces) {}

  record EventRow(String name, List<Attribute> attributes) {}

  static FoundSpans of(SpanSearch found, QueryService queries) {
    NodeNames names = NodeNames.of(queries, found.spans());
    return new FoundSpans(
        found.spans().stream().map(span -> rowOf(span, names)).toList(), found.isPartial());
  }

  private static Row rowOf(Span span, NodeNames names) {
    String error = span.status().message().isEmpty() ? "failed" : span.status().message();
    return new Row(
        span.traceId(),
        span.spanId(),
        span.name(),
        span.kind(),
        names.apply(span),
        names.mesh(span.resource()),
        span.startEpochNanos(),
        span.durationNanos(),
        span.failed() ? error : "",
        span.attributes(),
        span.events().stream().map(each -> new EventRow(each.name(), each.attributes())).toList(),
        span.links().stream().map(Link::traceId).distinct().toList());
  }
}
