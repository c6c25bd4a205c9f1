package io.meshspan.backend.api.mcp;

import io.meshspan.backend.api.endpoint.NotFoundException;
import io.meshspan.backend.api.parameters.GoDuration;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.query.QueryService;
import io.meshspan.backend.query.SharedSpanIds;
import io.meshspan.backend.query.TraceReader;
import io.meshspan.backend.query.analysis.LinkedReplications;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceId;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/** The arguments of a call, which match the tool's schema, and the queries for its client. */
record Call(Map<String, Object> arguments, QueryService queries, Instant now) {
  Optional<String> text(String name) {
    return Optional.ofNullable(arguments.get(name))
        .map(Object::toString)
        .filter(text -> !text.isBlank());
  }

  String required(String name) {
    return text(name).orElseThrow(() -> new InvalidParameterException(name + " must not be empty"));
  }

  int number(String name, int standard, int most) {
    return arguments.get(name) instanceof Number number
        ? (int) Math.max(1, Math.min(most, number.doubleValue()))
        : standard;
  }

  TimeRange range() {
    long end =
        text("end")
            .map(text -> time("end", text))
            .orElse(ChronoUnit.NANOS.between(Instant.EPOCH, now));
    String start = text("start").orElse("15m");
    long from =
        start.contains(":")
            ? time("start", start)
            : Math.max(0, end - GoDuration.nanos("start", start));
    if (from >= end) {
      throw new InvalidParameterException("start must be before end");
    }
    return new TimeRange(from, end);
  }

  private static long time(String name, String text) {
    try {
      return Math.max(
          0, ChronoUnit.NANOS.between(Instant.EPOCH, OffsetDateTime.parse(text).toInstant()));
    } catch (DateTimeException | ArithmeticException e) {
      throw new InvalidParameterException(
          name + ": \"" + text + "\" is not a time with a zone, such as 2026-03-01T14:02:00Z");
    }
  }

  /**
   * Reads the trace that an argument names, with a distinct id for each span, and its replications.
   */
  void trace(String name, TraceReader reader) throws IOException {
    String text = required(name);
    TraceId id =
        TraceId.ofHex(text)
            .orElseThrow(
                () ->
                    new InvalidParameterException(
                        name + ": \"" + text + "\" is not a trace id: up to 32 hex digits"));
    if (!queries.trace(
        id,
        trace -> reader.read(LinkedReplications.addTo(SharedSpanIds.separate(trace), queries)))) {
      throw new NotFoundException(
          "There is no trace "
              + id
              + ": it has not arrived yet, or was dropped. Take ids from findings or search.");
    }
  }
}
