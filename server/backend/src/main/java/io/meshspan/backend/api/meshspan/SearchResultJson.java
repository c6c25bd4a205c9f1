package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.query.Completeness;
import io.meshspan.query.FamilyClassifier;
import io.meshspan.query.NodeCount;
import io.meshspan.query.QueryService;
import io.meshspan.query.ServiceCount;
import io.meshspan.query.SpanFilter;
import io.meshspan.query.TraceLimit;
import io.meshspan.query.TraceSummary;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes search results: a summary of each trace. */
final class SearchResultJson {
  private SearchResultJson() {}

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
    json.writeStartObject();
    Optional<String> value = by.flatMap(key -> valueOf(key, summary.first(), trace));
    if (value.isPresent()) {
      json.writeStringField("by", value.get());
    }
    json.writeStringField("traceId", summary.id().hex());
    if (summary.root().isPresent()) {
      json.writeStringField("rootService", summary.root().get().service());
      json.writeStringField("rootName", summary.root().get().name());
      Optional<String> outcome = outcomeOf(summary.root().get());
      if (outcome.isPresent()) {
        json.writeStringField("rootOutcome", outcome.get());
      }
    }
    json.writeStringField("firstService", summary.first().service());
    json.writeStringField("firstName", summary.first().name());
    json.writeStringField("family", FamilyClassifier.of(summary.first()));
    json.writeStringField("group", summary.group().name().toLowerCase(Locale.ROOT));
    if (summary.spans() == 1) {
      ProcessJson.writeCalled(summary.first(), queries, names, json);
    }
    json.writeStringField("startUnixNano", Long.toString(summary.startEpochNanos()));
    json.writeStringField("durationNano", Long.toString(summary.durationNanos()));
    json.writeNumberField("spanCount", summary.spans());
    json.writeNumberField("errorCount", summary.errors());
    writeServices(summary.services(), json);
    writeNodes(NodeCount.of(trace, names), json);
    json.writeObjectFieldStart("families");
    for (Map.Entry<String, Integer> family : summary.families().entrySet()) {
      json.writeNumberField(family.getKey(), family.getValue());
    }
    json.writeEndObject();
    json.writeEndObject();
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

  /** By convention, the attribute with the result of an operation ends in {@code .outcome}. */
  private static Optional<String> outcomeOf(Span root) {
    return root.attributes().stream()
        .filter(attribute -> attribute.key().endsWith(".outcome"))
        .map(attribute -> attribute.value().text())
        .findFirst();
  }

  private static void writeNodes(List<NodeCount> nodes, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("nodes");
    for (NodeCount node : nodes) {
      json.writeStartObject();
      ProcessJson.write(node.process(), node.node(), json);
      json.writeNumberField("spanCount", node.spans());
      json.writeNumberField("errorCount", node.errors());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void writeServices(List<ServiceCount> services, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("services");
    for (ServiceCount service : services) {
      json.writeStartObject();
      json.writeStringField("name", service.name());
      json.writeNumberField("spanCount", service.spans());
      json.writeNumberField("errorCount", service.errors());
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
