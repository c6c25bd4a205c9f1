package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.model.Json;
import io.meshspan.query.QueryService;
import io.meshspan.query.heatmap.MatchingSpans;
import io.meshspan.query.heatmap.SlowestTraces;
import io.meshspan.query.limits.Completeness;
import io.meshspan.query.names.ProcessName;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.search.NodeCount;
import io.meshspan.query.search.TraceLimit;
import io.meshspan.query.search.TraceReader;
import io.meshspan.query.search.TraceSummary;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a search and streams its results: a summary of each trace.
 *
 * @param by the attribute whose value each summary has
 */
record SearchResultJson(
    SearchParameters search, boolean isByDuration, boolean isGrouped, Optional<String> by) {
  record Row(
      Optional<String> by,
      @JsonUnwrapped TraceSummary summary,
      Optional<ProcessName> called,
      List<NodeCount> nodes,
      Optional<Match> match) {}

  /** The slowest matching span of a trace. */
  record Match(
      SpanId spanId,
      String name,
      String service,
      boolean isFirst,
      @Json.UnixNano long start,
      long durationNanos) {
    static Match of(Span span, TraceSummary trace, QueryService queries) {
      return new Match(
          span.spanId(),
          queries.operationNames().titleOf(span),
          span.service(),
          span.equals(trace.first()),
          span.startEpochNanos(),
          span.durationNanos());
    }
  }

  void write(QueryService queries, JsonGenerator json) throws IOException {
    MatchingSpans all = search.spans();
    MatchingSpans spans = search.area().map(all::in).orElse(all);
    json.writeStartObject();
    json.writeArrayFieldStart("traces");
    Completeness completeness = run(queries, spans, json);
    json.writeEndArray();
    ViewJson.writeField("spans", spans.subset(), json);
    ViewJson.writeField("form", search.form(), json);
    if (completeness == Completeness.OUT_OF_TIME) {
      json.writeBooleanField("timedOut", true);
    }
    json.writeBooleanField("partial", completeness != Completeness.COMPLETE);
    json.writeEndObject();
  }

  private Completeness run(QueryService queries, MatchingSpans spans, JsonGenerator json)
      throws IOException {
    int count = search.limit();
    TraceLimit limit = TraceLimit.newest(count);
    if (isGrouped) {
      boolean isNewestOfAll =
          !isByDuration && search.area().isEmpty() && spans.subset() == MatchingSpans.Subset.ALL;
      limit =
          isNewestOfAll ? TraceLimit.newestOfEachGroup(count) : TraceLimit.withStreamsApart(count);
    }
    TraceReader reader = trace -> write(trace, spans, queries, json);
    return isByDuration
        ? SlowestTraces.search(
            spans, count * (isGrouped ? TraceLimit.MAX_READ_PER_SHOWN : 1) + 1, limit, reader)
        : queries.search(
            TraceQuery.newest(count, spans.range()), spans.traceFilter(), limit, reader);
  }

  private void write(Trace trace, MatchingSpans spans, QueryService queries, JsonGenerator json)
      throws IOException {
    TraceSummary summary = TraceSummary.of(trace, queries.classifier(), queries.operationNames());
    NodeNames names = NodeNames.of(queries, trace.spans());
    Optional<String> value = by.flatMap(key -> valueOf(key, summary, trace));
    Optional<ProcessName> called =
        summary.spanCount() == 1 ? names.calledBy(summary.first(), queries) : Optional.empty();
    ViewJson.write(
        new Row(
            value,
            summary,
            called,
            NodeCount.of(trace, names),
            spans.slowestOf(trace).map(span -> Match.of(span, summary, queries))),
        json);
  }

  /**
   * The attribute's value on the span that names the trace, else on the earliest span that has it.
   */
  private static Optional<String> valueOf(String key, TraceSummary summary, Trace trace) {
    return key.equals("name")
        ? Optional.of(summary.firstName())
        : Stream.concat(Stream.of(summary.first()), trace.spans().stream())
            .flatMap(
                span ->
                    Stream.concat(
                        span.attributes().stream(), span.resource().attributes().stream()))
            .filter(attribute -> attribute.key().equals(key))
            .map(attribute -> attribute.value().text())
            .findFirst();
  }
}
