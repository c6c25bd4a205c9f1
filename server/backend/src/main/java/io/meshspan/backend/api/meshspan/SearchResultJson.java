package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.query.Completeness;
import io.meshspan.query.NodeCount;
import io.meshspan.query.ProcessName;
import io.meshspan.query.QueryService;
import io.meshspan.query.SpanFilter;
import io.meshspan.query.TraceLimit;
import io.meshspan.query.TraceSummary;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Streams search results: a summary of each trace. */
final class SearchResultJson {
  private SearchResultJson() {}

  record Row(
      Optional<String> by,
      @JsonUnwrapped TraceSummary summary,
      Optional<ProcessName> called,
      List<NodeCount> nodes) {}

  /**
   * @param by the attribute whose value each summary has
   */
  static void write(
      QueryService queries,
      TraceQuery query,
      SpanFilter filter,
      TraceLimit limit,
      Optional<String> by,
      JsonGenerator json)
      throws IOException {
    json.writeStartObject();
    json.writeArrayFieldStart("traces");
    Completeness completeness =
        queries.search(query, filter, limit, trace -> write(trace, by, queries, json));
    json.writeEndArray();
    json.writeBooleanField("partial", completeness != Completeness.COMPLETE);
    json.writeEndObject();
  }

  private static void write(
      Trace trace, Optional<String> by, QueryService queries, JsonGenerator json)
      throws IOException {
    TraceSummary summary = TraceSummary.of(trace);
    NodeNames names = NodeNames.of(queries, trace.spans());
    Optional<String> value = by.flatMap(key -> valueOf(key, summary.first(), trace));
    Optional<ProcessName> called =
        summary.spanCount() == 1 ? names.calledBy(summary.first(), queries) : Optional.empty();
    ViewJson.write(new Row(value, summary, called, NodeCount.of(trace, names)), json);
  }

  /**
   * The attribute's value on the span that names the trace, else on the earliest span that has it.
   */
  private static Optional<String> valueOf(String key, Span first, Trace trace) {
    return key.equals("name")
        ? Optional.of(first.name())
        : Stream.concat(Stream.of(first), trace.spans().stream())
            .flatMap(
                span ->
                    Stream.concat(
                        span.attributes().stream(), span.resource().attributes().stream()))
            .filter(attribute -> attribute.key().equals(key))
            .map(attribute -> attribute.value().text())
            .findFirst();
  }
}
