package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.LinkedReplications;
import io.meshspan.query.analysis.UnfinishedSpans;
import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A tool call: its validated arguments, and the query service for its client. */
record ToolRequest(JsonNode arguments, QueryService queries, Instant now) {
  Optional<String> text(String name) {
    return Optional.of(arguments.path(name).asText("")).filter(text -> !text.isBlank());
  }

  String required(String name) {
    return text(name).orElseThrow(() -> new InvalidParameterException(name + " must not be empty"));
  }

  /** Returns a number from 1 to {@code max}. */
  int number(String name, int defaultValue, int max) {
    return (int) Math.max(1, Math.min(max, arguments.path(name).asDouble(defaultValue)));
  }

  int offset() {
    return (int) Math.max(0, arguments.path(Tool.OFFSET.name()).asDouble());
  }

  TimeRange range() {
    long nowNanos = ChronoUnit.NANOS.between(Instant.EPOCH, now);
    long end = TimeArgument.parse("end", text("end").orElse("now"), nowNanos, nowNanos);
    long start = TimeArgument.parse("start", text("start").orElse("15m"), nowNanos, end);
    if (start >= end) {
      throw new InvalidParameterException(
          "start must be before end, but they are "
              + ToolResult.time(start)
              + " and "
              + ToolResult.time(end));
    }
    return new TimeRange(start, end);
  }

  /**
   * Reads the trace that an argument names, with a distinct id for each span, and its replications.
   */
  void trace(String name, TraceReader reader) throws IOException {
    trace(name, UnfinishedSpans::resolve, reader);
  }

  /** As {@link #trace(String, TraceReader)}, with another treatment of unfinished spans. */
  void trace(String name, UnaryOperator<Trace> resolver, TraceReader reader) throws IOException {
    String text = required(name);
    TraceId id =
        TraceId.ofHex(text)
            .orElseThrow(
                () ->
                    new InvalidParameterException(
                        name + ": \"" + text + "\" is not a trace id: up to 32 hex digits"));
    if (!queries.trace(
        id,
        trace ->
            reader.read(
                LinkedReplications.addTo(
                    resolver.apply(SharedSpanIds.separate(trace)), queries)))) {
      throw new NotFoundException(
          "There is no trace "
              + id
              + ": it has not arrived yet, or was dropped. Take ids from findings or search.");
    }
  }
}
