package io.meshspan.backend.api.mcp;

import io.meshspan.backend.api.findings.TraceIncident;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.analysis.CriticalPath;
import io.meshspan.query.analysis.Followers;
import io.meshspan.query.analysis.RootError;
import io.meshspan.query.analysis.SendReplications;
import io.meshspan.query.analysis.TraceComparison;
import io.meshspan.query.analysis.TraceLinks;
import io.meshspan.query.analysis.TracePauses;
import io.meshspan.query.analysis.UnfinishedSpans;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.runtime.TraceStall;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The tools about single traces, from their outline to one span. */
final class TraceTools {
  private static final Tool.Parameter TRACE = Tool.Parameter.required("trace_id", "In hex.");
  private static final int MAX_INDENT = 30;
  private static final int DEFAULT_ON_PATH = 20;

  private TraceTools() {}

  static List<Tool> tools(FindingSource diagnosis) {
    return List.of(
        new Tool(
            "trace_topology",
            "The tree of a trace: each span with its id, node, start, duration, error and what a slow span did, without attributes.",
            List.of(
                TRACE,
                Tool.Parameter.optional(
                    "span_id", "string", "Shows only the spans below this one."),
                Tool.Parameter.optional("depth", "integer", "The number of levels. Default: all.")),
            (call, answer) -> call.trace(TRACE.name(), trace -> topology(trace, call, answer))),
        new Tool(
            "critical_path",
            "What a trace waited for: the spans that determined its duration, longest first. A Raft write waits for its majority, a partition for its slowest in-sync follower. Also the pauses, stalls and incidents during it, and the replication of producers' sends.",
            List.of(
                TRACE,
                Tool.Parameter.optional("limit", "integer", "The number of spans. Default: 20.")),
            (call, answer) ->
                call.trace(
                    TRACE.name(),
                    trace -> criticalPath(trace, diagnosis.findings(), call, answer))),
        new Tool(
            "span_details",
            "All attributes, events and links of one span. Exceptions come first; long values are cut.",
            List.of(
                TRACE,
                Tool.Parameter.required("span_id", "In hex."),
                Tool.Parameter.optional(
                    "key",
                    "string",
                    "Shows only this value, uncut: such as exception.stacktrace, resource.process.command_line or statusMessage.")),
            (call, answer) ->
                call.trace(
                    TRACE.name(),
                    trace -> containing(call.required("span_id"), trace),
                    trace -> details(trace, call, answer))),
        new Tool(
            "compare_traces",
            "How two traces differ in structure and timing, operation by operation. Compare a slow or failed trace with a usual one.",
            List.of(
                Tool.Parameter.required("first", "A trace id."),
                Tool.Parameter.required("second", "A trace id.")),
            (call, answer) ->
                call.trace(
                    "first",
                    first ->
                        new ToolRequest(
                                call.arguments(), call.queries().whileReading(first), call.now())
                            .trace("second", second -> compare(first, second, call, answer)))));
  }

  private static Span find(Trace trace, String id) {
    return trace.spans().stream()
        .filter(span -> span.spanId().hex().equalsIgnoreCase(id))
        .findFirst()
        .orElseThrow(
            () ->
                new NotFoundException(
                    "Trace "
                        + trace.id()
                        + " has no span "
                        + id
                        + ". trace_topology lists its spans."));
  }

  private static void topology(Trace trace, ToolRequest call, ToolResult answer) {
    TraceTree tree = new TraceTree(trace);
    Function<Span, String> nodeOf = NodeNames.of(call.queries(), trace.spans());
    Optional<SpanId> top = call.text("span_id").map(id -> find(trace, id).spanId());
    int levels = call.number("depth", Integer.MAX_VALUE, Integer.MAX_VALUE);
    long start = trace.startEpochNanos();
    answer.line(
        "Trace %s: %d spans from %s",
        trace.id().hex(), trace.spans().size(), ToolResult.time(start));
    RootError.of(trace)
        .ifPresent(
            root ->
                root.exception()
                    .ifPresent(
                        text ->
                            answer.line(
                                "Root exception, in %s: %s", root.span().spanId().hex(), text)));
    SelfTimeText selfTimes = new SelfTimeText(trace);
    int[] level = new int[tree.size()]; // 0 outside of the subtree
    for (int i : tree.preOrder()) {
      Span span = tree.span(i);
      boolean isRoot = tree.parent(i) == TraceTree.NONE;
      boolean isTop = top.map(span.spanId()::equals).orElse(isRoot);
      level[i] = isTop ? 1 : isRoot || level[tree.parent(i)] == 0 ? 0 : level[tree.parent(i)] + 1;
      answer.cutIf(level[i] > levels, "there are deeper spans. Raise depth, or give a span_id.");
      if (level[i] > 0 && level[i] <= levels) {
        answer.line(
            "%s%s +%s %s%s%s",
            " ".repeat(Math.min(level[i] - 1, MAX_INDENT)),
            span.spanId().hex(),
            ToolResult.duration(span.startEpochNanos() - start),
            answer.span(span, nodeOf),
            isRoot && span.parent().isPresent() ? " (its parent is missing)" : "",
            selfTimes.summary(span));
      }
    }
  }

  private static void criticalPath(
      Trace trace, List<Finding> findings, ToolRequest call, ToolResult answer) throws IOException {
    int limit = call.number("limit", DEFAULT_ON_PATH, Integer.MAX_VALUE);
    CriticalPath path = CriticalPath.of(trace);
    NodeNames nodeOf = NodeNames.of(call.queries(), trace.spans());
    IdentityHashMap<Span, Long> nanos = new IdentityHashMap<>();
    path.sections().forEach(each -> nanos.merge(each.span(), each.end() - each.start(), Long::sum));
    SelfTimeText selfTimes = new SelfTimeText(trace);
    long total = nanos.values().stream().mapToLong(Long::longValue).sum();
    answer.line(
        "The critical path takes %s. Time in each span itself, for a producer until its message arrives:",
        ToolResult.duration(total));
    nanos.keySet().stream()
        .sorted(
            Comparator.<Span>comparingLong(span -> -nanos.get(span))
                .thenComparing(span -> span.spanId().hex()))
        .limit(limit)
        .forEach(
            span ->
                answer.line(
                    "- %s (%.0f %%) %sin %s [%s]%s",
                    ToolResult.duration(nanos.get(span)),
                    100.0 * nanos.get(span) / (double) total,
                    Followers.awaitedIn(span)
                        .map(id -> "waiting for follower " + answer.value(id) + ", ")
                        .orElse(""),
                    answer.span(span, nodeOf),
                    span.spanId().hex(),
                    selfTimes.summary(span)));
    answer.cutIf(
        nanos.size() > limit,
        (nanos.size() - limit) + " shorter spans are on the path, too. Raise limit.");
    path.beyondQuorum()
        .forEach(
            span ->
                answer.line(
                    "Not waited for, since a majority had answered: %s %s",
                    answer.span(span, nodeOf), answer.attributes(span.attributes())));
    for (Span span : path.outOfSync()) {
      answer.line(
          "Not waited for, since it is out of sync: follower %s, in %s",
          answer.value(Followers.awaitedIn(span).orElse("?")), answer.span(span, nodeOf));
    }
    RelatedTracesText.writePauses(
        TracePauses.of(trace, path, nodeOf, call.queries()), trace, answer);
    for (TraceStall stall : TraceStall.during(trace, nodeOf, call.queries())) {
      answer.line(
          "Stall on %s during this trace: %s Trace %s",
          answer.value(stall.node()), stall.sentence(), stall.trace().hex());
    }
    List<SendReplications.Found> sends = SendReplications.of(trace, call.queries());
    for (TraceIncident incident : TraceIncident.during(trace, nodeOf, sends, findings)) {
      answer.line("Incident %d during this trace: %s", incident.id(), incident.rootCause());
      answer.noteQuotedText();
    }
    RelatedTracesText.writeSends(sends, answer);
  }

  /** Search also finds the reports on unfinished spans, which other views replace. */
  private static Trace containing(String spanId, Trace stored) {
    Trace resolved = UnfinishedSpans.resolve(stored);
    Optional<SpanId> id = SpanId.ofHex(spanId);
    return resolved.spans().stream().map(Span::spanId).anyMatch(it -> id.equals(Optional.of(it)))
        ? resolved
        : stored;
  }

  private static void details(Trace trace, ToolRequest call, ToolResult answer) throws IOException {
    Span span = find(trace, call.required("span_id"));
    answer.line(
        "%s, from %s",
        answer.span(span, NodeNames.of(call.queries(), trace.spans())),
        ToolResult.time(span.startEpochNanos()));
    if (call.text("key").isEmpty()) {
      RelatedTracesText.writeSends(
          SendReplications.of(trace, span::equals, call.queries()), answer);
      new SelfTimeText(trace).write(span, answer);
    }
    SpanDetailsText details =
        new SpanDetailsText(span, TraceLinks.of(trace, call.queries()), answer);
    call.text("key").ifPresentOrElse(details::writeValue, details::writeAll);
  }

  private static void compare(Trace first, Trace second, ToolRequest call, ToolResult answer) {
    TraceComparison comparison = TraceComparison.of(first, second, call.queries());
    answer.line("operation: first trace | second trace (spans, failed ones, and the slowest)");
    for (TraceComparison.Row row : comparison.rows()) {
      answer.line(
          "%s%s (%s): %s | %s",
          " ".repeat(Math.min(row.depth(), MAX_INDENT)),
          answer.value((row.operation().name() + " " + row.operation().statement()).strip()),
          row.operation().kind().name().toLowerCase(Locale.ROOT),
          row.first().map(TraceTools::side).orElse("absent"),
          row.second().map(TraceTools::side).orElse("absent"));
    }
    answer.cutIf(
        comparison.isPartial(),
        "the traces have more operations. trace_topology shows all spans of each.");
  }

  private static String side(TraceComparison.Side side) {
    String failed = side.errorCount() > 0 ? side.errorCount() + " failed, " : "";
    String total =
        side.totalNanos() > side.maxNanos()
            ? "; together " + ToolResult.duration(side.totalNanos())
            : "";
    return "%sx, %s%s on %s%s"
        .formatted(
            side.spanCount(), failed, ToolResult.duration(side.maxNanos()), side.node(), total);
  }
}
