package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.query.Deadline;
import io.meshspan.backend.query.names.ConventionRegistry;
import io.meshspan.backend.query.protocols.Completion;
import io.meshspan.backend.query.protocols.NodeNames;
import io.meshspan.backend.query.protocols.SpanSearch;
import io.meshspan.backend.query.series.SeriesLimits;
import io.meshspan.backend.query.series.SeriesResult;
import io.meshspan.backend.query.series.TimeGrid;
import io.meshspan.backend.query.traceql.MetricsEvaluator;
import io.meshspan.backend.query.traceql.MetricsQuery;
import io.meshspan.backend.query.traceql.TraceQl;
import io.meshspan.store.Span;
import io.meshspan.store.SpanPredicate;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tools that take TraceQL, and those that help to write it. */
final class QueryTools {
  private static final int MAX_SERIES = 30;
  private static final int MAX_STEPS = 30;
  private static final String HELP =
      """
      TraceQL selects spans: { condition && condition }. Also || and !.
      Fields: name, duration, status (error, ok, unset), kind (server, client, producer, consumer, internal), statusMessage,
        span.KEY, resource.KEY, event.KEY, event:name. A node is resource.service.name, or .mesh.node.id.
      Operators: = != > >= < <= =~ !~. Strings are in double quotes; durations are like 250ms.
      Structure: {A} > {B} child, {A} >> {B} descendant, {A} ~ {B} sibling, {A} && {B} both in one trace.
      For search:
        { name = "raft.leader_election" && span.raft.election.outcome = "won" }
        { resource.service.name = "node-3" && (status = error || duration > 200ms) }
      For metrics, add rate(), count_over_time(), avg_over_time(x), min_over_time(x), max_over_time(x) or quantile_over_time(x, 0.95):
        { name = "raft.log_replicate" && kind = server } | quantile_over_time(duration, 0.95) by (resource.service.name)
        { status = error } | count_over_time() by (name)""";

  private QueryTools() {}

  static List<Tool> tools() {
    return List.of(
        new Tool(
            "search",
            "The newest spans that match a TraceQL query, with their attributes and trace ids.",
            Tool.withRange(
                Tool.Parameter.required(
                    "query", "Such as { name = \"raft.commit\" && duration > 100ms }."),
                Tool.Parameter.optional("limit", "integer", "1 to 100. Default: 10.")),
            QueryTools::search),
        new Tool(
            "metrics",
            "Rates, counts and quantiles of spans, from a TraceQL metrics query.",
            Tool.withRange(
                Tool.Parameter.required(
                    "query", "Such as { status = error } | count_over_time() by (name)."),
                Tool.Parameter.optional(
                    "steps", "integer", "Values per series, 1 to 30. Default: 1.")),
            QueryTools::metrics),
        new Tool(
            "attribute_names",
            "The attributes of stored spans, as TraceQL names them.",
            Tool.withRange(
                Tool.Parameter.optional(
                    "containing", "string", "A part of the name, such as raft.")),
            (call, answer) ->
                list(
                    Completion.names(
                        call.queries(), call.range(), call.text("containing").orElse("")),
                    answer)),
        new Tool(
            "attribute_values",
            "Values that an attribute has in stored spans. Rare ones may be missing.",
            Tool.withRange(
                Tool.Parameter.required(
                    "name", "Such as span.raft.role, resource.service.name or name.")),
            (call, answer) ->
                list(
                    Completion.values(call.queries(), call.range(), call.required("name")),
                    answer)),
        new Tool(
            "traceql_help",
            "How to write TraceQL, and what the spans and attributes of a protocol mean.",
            List.of(Tool.Parameter.optional("family", "string", "Such as raft, mesh or dao.")),
            QueryTools::help));
  }

  private static void search(Call call, Answer answer) throws IOException {
    SpanSearch found =
        SpanSearch.of(
            call.queries(),
            TraceQl.parse(call.required("query")),
            SpanPredicate.anything(),
            call.range(),
            call.number("limit", 10, 100));
    Function<Span, String> nodeOf = NodeNames.of(found.spans());
    answer.line("Spans, newest first: %d", found.spans().size());
    for (Span span : found.spans()) {
      answer.line(
          "- %s %s; trace %s span %s; %s",
          Answer.time(span.startEpochNanos()),
          Answer.span(span, nodeOf),
          span.traceId().hex(),
          span.spanId().hex(),
          Answer.attributes(span.attributes()));
    }
    answer.cutIf(
        found.isPartial(), "older spans may match, too. Raise limit, or give an earlier end.");
  }

  private static void metrics(Call call, Answer answer) {
    long start = call.range().startEpochNanos();
    long end = call.range().endEpochNanos();
    int steps = call.number("steps", 1, MAX_STEPS);
    long step = Math.max(1_000_000, (end - start) / steps);
    TimeGrid grid =
        steps == 1 ? TimeGrid.single(start, end) : new TimeGrid(start, start + steps * step, step);
    MetricsEvaluator evaluator =
        MetricsQuery.parse(call.required("query")).over(grid, new SeriesLimits(MAX_SERIES, 0));
    Deadline deadline = new Deadline(call.queries().scanTime());
    boolean isComplete =
        evaluator.evaluate(grid.range(), call.queries(), () -> !deadline.isExpired());
    SeriesResult result = evaluator.result();
    answer.line(
        "Series: %d. Each value is for the %s until its time (UTC); durations are in seconds.",
        result.series().size(), Answer.duration(step));
    DateTimeFormatter times =
        DateTimeFormatter.ofPattern(
                end - start > Duration.ofHours(12).toNanos() ? "MM-dd'T'HH:mm" : "HH:mm:ss",
                Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    result
        .series()
        .forEach(
            series ->
                answer.line(
                    "- %s: %s",
                    Answer.attributes(series.labels()),
                    series.samples().stream()
                        .map(
                            each ->
                                times.format(Instant.ofEpochMilli(each.epochMillis()))
                                    + "="
                                    + number(each.value()))
                        .collect(Collectors.joining(" "))));
    answer.cutIf(
        result.isPartial(),
        "there are more than " + MAX_SERIES + " series. Group by less, or filter more.");
    answer.cutIf(
        !isComplete,
        "the query took too long, so older spans are missing. Ask for a shorter time.");
  }

  private static String number(double value) {
    return Math.abs(value) >= 1_000 || value == Math.rint(value)
        ? String.format(Locale.ROOT, "%.0f", value)
        : String.format(Locale.ROOT, "%.3g", value);
  }

  private static void list(List<String> found, Answer answer) {
    answer.line("Found: %d", found.size());
    found.forEach(each -> answer.line("%s", each));
    answer.cutIf(found.size() >= Completion.LIMIT, "there may be more.");
  }

  private static void help(Call call, Answer answer) {
    JsonNode registry = ConventionRegistry.read();
    List<String> families = registry.path("families").findValuesAsText("id");
    Optional<String> family = call.text("family");
    if (family.isEmpty()) {
      HELP.lines().forEach(line -> answer.line("%s", line));
      answer.line("Give a family for its spans and attributes: %s", String.join(" ", families));
      return;
    }
    if (!families.contains(family.get())) {
      throw new InvalidParameterException(
          "family: \"" + family.get() + "\" is none of " + families);
    }
    for (String part : List.of("spans", "attributes")) {
      for (Map.Entry<String, JsonNode> each : registry.path(part).properties()) {
        JsonNode entry = each.getValue();
        if (entry.path("family").asText().equals(family.get()) && !entry.has("replacedBy")) {
          answer.line(
              "%s%s: %s %s",
              part.equals("spans") ? "name = " : "span.",
              each.getKey(),
              entry.path("brief").asText(),
              String.join(" | ", entry.path("members").findValuesAsText("value")));
        }
      }
    }
  }
}
