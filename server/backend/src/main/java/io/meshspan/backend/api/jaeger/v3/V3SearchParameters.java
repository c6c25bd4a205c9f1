package io.meshspan.backend.api.jaeger.v3;

import io.meshspan.backend.api.jaeger.filter.FilterJson;
import io.meshspan.backend.api.parameters.GoDuration;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.JaegerTagRules;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.backend.api.parameters.Tags;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The parameters of a search, with names in camel case or snake case. */
final class V3SearchParameters {
  private static final int DEFAULT_LIMIT = 100;
  private static final List<String> NAMES =
      Stream.of(
              "serviceName",
              "operationName",
              "attributes",
              "filter",
              "startTimeMin",
              "startTimeMax",
              "durationMin",
              "durationMax",
              "searchDepth",
              "numTraces",
              "rawTraces")
          .map(name -> "query." + name)
          .toList();

  private V3SearchParameters() {}

  static V3Search search(QueryParameters parameters) {
    for (String name : parameters.names()) {
      if (name.startsWith("query.")
          && NAMES.stream().noneMatch(known -> name.equals(known) || name.equals(snake(known)))) {
        throw new InvalidParameterException("parameter " + name + " is none of " + NAMES);
      }
    }
    return V3Search.of(query(parameters), parameters.text("query.filter").map(FilterJson::parse));
  }

  /** Validates the times beside a trace id. The store needs no such hint. */
  static void checkTimeHints(QueryParameters parameters) {
    for (String name : List.of("startTime", "endTime")) {
      if (text(parameters, name).isPresent()) {
        time(parameters, name);
      }
    }
  }

  private static TraceQuery query(QueryParameters parameters) {
    long start = time(parameters, "query.startTimeMin");
    long end = time(parameters, "query.startTimeMax");
    if (end < start) {
      throw new InvalidParameterException("query.startTimeMax is before query.startTimeMin");
    }
    long min = duration(parameters, "query.durationMin").orElse(0L);
    long max = duration(parameters, "query.durationMax").orElse(Long.MAX_VALUE);
    if (max < min) {
      throw new InvalidParameterException("query.durationMax is below query.durationMin");
    }
    Map<String, String> tags =
        text(parameters, "query.attributes")
            .map(json -> Tags.ofJson("query.attributes", json))
            .orElse(Map.of());
    return new TraceQuery(
        text(parameters, "query.serviceName"),
        text(parameters, "query.operationName"),
        JaegerTagRules.predicate(tags),
        min,
        max,
        new TimeRange(start, end),
        limit(parameters));
  }

  private static int limit(QueryParameters parameters) {
    Optional<String> text =
        text(parameters, "query.searchDepth").or(() -> text(parameters, "query.numTraces"));
    if (text.isEmpty()) {
      return DEFAULT_LIMIT;
    }
    try {
      int depth = Integer.parseInt(text.get());
      if (depth > 0) {
        return Math.min(depth, QueryParameters.MAX_TRACES);
      }
    } catch (NumberFormatException e) {
      // reported like a number below one
    }
    throw new InvalidParameterException(
        "malformed parameter query.searchDepth: \"" + text.get() + "\" is not a number above zero");
  }

  private static long time(QueryParameters parameters, String name) {
    String text =
        text(parameters, name)
            .orElseThrow(
                () ->
                    new InvalidParameterException(
                        "query.startTimeMin and query.startTimeMax are required"));
    try {
      Instant time = OffsetDateTime.parse(text).toInstant();
      return Math.max(
          0, Math.addExact(TimeUnit.SECONDS.toNanos(time.getEpochSecond()), (long) time.getNano()));
    } catch (DateTimeException | ArithmeticException e) {
      throw new InvalidParameterException(
          "malformed parameter "
              + name
              + ": \""
              + text
              + "\" is not a time like 2026-01-31T12:00:00.5Z");
    }
  }

  private static Optional<Long> duration(QueryParameters parameters, String name) {
    return text(parameters, name).map(text -> GoDuration.nanos(name, text));
  }

  /** A parameter by its name in camel case; its name in snake case works too. */
  static Optional<String> text(QueryParameters parameters, String name) {
    return parameters.text(name, snake(name));
  }

  private static String snake(String name) {
    return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
  }
}
