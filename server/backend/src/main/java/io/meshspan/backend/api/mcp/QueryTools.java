package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.log.text.Secrets;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.Completion;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.protocols.SpanSearch;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.query.traceql.parse.Parser;
import io.meshspan.query.traceql.parse.TraceQlException;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The tools that take TraceQL, and those that help to write it. */
final class QueryTools {
  private static final int MAX_SPANS = 100;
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
                Tool.Parameter.optional("limit", "integer", "1 to 100. Default: 10."),
                MeshArgument.PARAMETER),
            QueryTools::search),
        new Tool(
            "metrics",
            "Rates, counts and quantiles of spans, from a TraceQL metrics query.",
            Tool.withRange(
                Tool.Parameter.required(
                    "query", "Such as { status = error } | count_over_time() by (name)."),
                Tool.Parameter.optional(
                    "steps", "integer", "Values per series, 1 to 30. Default: 1."),
                MeshArgument.PARAMETER),
            MetricsTool::answer),
        new Tool(
            "attribute_names",
            "The attributes of stored spans, as TraceQL names them.",
            Tool.withRange(
                Tool.Parameter.optional(
                    "containing", "string", "A part of the name, such as raft.")),
            QueryTools::names),
        new Tool(
            "attribute_values",
            "Values that an attribute has in stored spans. Rare ones may be missing.",
            Tool.withRange(
                Tool.Parameter.required(
                    "name", "Such as span.raft.role, resource.service.name or name."),
                MeshArgument.PARAMETER),
            QueryTools::values),
        new Tool(
            "traceql_help",
            "How to write TraceQL, and what the spans and attributes of a protocol mean.",
            List.of(Tool.Parameter.optional("family", "string", "Such as raft, mesh or dao.")),
            QueryTools::help));
  }

  private static void search(ToolRequest call, ToolResult answer) throws IOException {
    String query = call.required("query");
    int limit = call.number("limit", 10, MAX_SPANS);
    QueryService queries = MeshArgument.queries(call);
    SpanSearch found =
        SpanSearch.of(queries, TraceQl.parse(query), SpanPredicate.anything(), call.range(), limit);
    Function<Span, String> nodeOf = NodeNames.of(queries, found.spans());
    answer.line("Spans, newest first: %d", found.spans().size());
    for (Span span : found.spans()) {
      answer.line(
          "- %s %s; trace %s span %s; %s",
          ToolResult.time(span.startEpochNanos()),
          answer.span(span, nodeOf),
          span.traceId().hex(),
          span.spanId().hex(),
          answer.attributes(span.attributes()));
    }
    if (found.spans().size() < limit) {
      answer.cutIf(
          found.isPartial(),
          "the search took too long, so older spans were not read. Give an earlier end or a shorter time.");
    } else {
      answer.cutIf(
          found.isPartial(),
          "older spans may match, too. "
              + (limit < MAX_SPANS ? "Raise limit, or give" : "Give")
              + " an earlier end.");
    }
    if (isMetricsQuery(query)) {
      answer.note(
          "search ignores the metrics function of this query, such as | rate(), and shows the spans that it would count. The tool metrics computes it.");
    }
  }

  private static boolean isMetricsQuery(String query) {
    try {
      Parser.parseMetrics(query);
      return true;
    } catch (TraceQlException e) {
      return false;
    }
  }

  private static void names(ToolRequest call, ToolResult answer) {
    List<String> found =
        Completion.names(call.queries(), call.range(), call.text("containing").orElse(""));
    list(found, answer);
    answer.cutIf(found.size() >= Completion.LIMIT, "there may be more names. Give containing.");
  }

  private static void values(ToolRequest call, ToolResult answer) {
    List<String> found =
        Completion.values(MeshArgument.queries(call), call.range(), call.required("name"));
    list(
        found.stream().map(each -> answer.value(masked(call.required("name"), each))).toList(),
        answer);
    answer.note(
        (found.size() >= Completion.LIMIT
                ? "Cut: there may be more values."
                : "Rare values may be missing.")
            + " Ask for a shorter time, or search for a value.");
  }

  /** The value may be a string literal of TraceQL. */
  private static String masked(String name, String literal) {
    String value = literal.replaceAll("^\"|\"$|\\\\(?=\")", "").replace("\\n", "\n");
    String masked = Secrets.mask(name, value);
    return masked.equals(value) ? literal : '"' + masked + '"';
  }

  private static void list(List<String> found, ToolResult answer) {
    answer.line("Found: %d", found.size());
    found.forEach(each -> answer.line("%s", each));
  }

  private static void help(ToolRequest call, ToolResult answer) {
    JsonNode registry = call.queries().classifier().registry().read();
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
