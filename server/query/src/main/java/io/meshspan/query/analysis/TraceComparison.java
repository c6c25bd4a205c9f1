package io.meshspan.query.analysis;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.log.text.Secrets;
import io.meshspan.model.Json;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.query.search.TraceSummary;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.CallTarget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Two traces, aligned by the operations on the path from the root. Nodes do not count: leaders and
 * routes differ from trace to trace.
 *
 * @param rows a parent before its children
 * @param isPartial whether the traces have more operations than rows
 */
public record TraceComparison(Header first, Header second, List<Row> rows, boolean isPartial) {
  private static final int MAX_ROWS = 500;

  /** One of the two traces. */
  public record Header(
      TraceId traceId,
      String name,
      String service,
      @Json.UnixNano long start,
      long durationNanos,
      int spanCount) {
    static Header of(Trace trace, QueryService queries) {
      long start = trace.startEpochNanos();
      long nanos = Math.max(0, trace.endEpochNanos() - start);
      Span first = TraceSummary.first(trace);
      return new Header(
          trace.id(),
          queries.operationNames().titleOf(first),
          first.service(),
          start,
          nanos,
          trace.spans().size());
    }
  }

  /** The spans with one path, in the first and in the second trace. */
  public record Row(
      int depth, @JsonUnwrapped Operation operation, Optional<Side> first, Optional<Side> second) {}

  /**
   * Some spans, and the longest.
   *
   * @param totalNanos the time in which at least one of them ran
   */
  public record Side(
      int spanCount, long errorCount, long totalNanos, long maxNanos, SpanId spanId, String node) {
    static Optional<Side> of(List<Span> spans, NodeNames names) {
      long errors = spans.stream().filter(SpanOutcome::hasError).count();
      return spans.stream()
          .max(Comparator.comparingLong(Span::durationNanos))
          .map(
              max ->
                  new Side(
                      spans.size(),
                      errors,
                      totalOf(spans),
                      max.durationNanos(),
                      max.spanId(),
                      names.apply(max)));
    }

    private static long totalOf(List<Span> spans) {
      long total = 0;
      long reached = Long.MIN_VALUE;
      for (Span span :
          spans.stream().sorted(Comparator.comparingLong(Span::startEpochNanos)).toList()) {
        long from = Math.max(reached, span.startEpochNanos());
        reached = Math.max(from, span.startEpochNanos() + span.durationNanos());
        total += reached - from;
      }
      return total;
    }
  }

  /**
   * What tells the spans of a trace apart.
   *
   * @param database of a database call, else ""
   * @param statement its statement without literals, else ""
   */
  public record Operation(
      String name,
      SpanKind kind,
      @Json.OmitUnknown String database,
      @Json.OmitUnknown String statement) {
    private static final int MAX_STATEMENT = 1_000;

    /** Lists of values, whose length differs from call to call. */
    private static final Pattern LIST = Pattern.compile("\\?, ?[?, $]*\\?");

    public static Operation of(Span span, OperationNames names) {
      String database =
          CallTarget.of(span)
              .filter(target -> target.type() == CallTarget.Type.DATABASE)
              .map(CallTarget::name)
              .orElse("");
      String text =
          span.attributes().stream()
              .filter(attribute -> Secrets.isStatement(attribute.key()))
              .findFirst()
              .map(attribute -> attribute.value().text())
              .orElse("");
      text = Secrets.withoutLiterals(text.substring(0, Math.min(text.length(), MAX_STATEMENT)));
      return new Operation(
          names.of(span), span.kind(), database, LIST.matcher(text).replaceAll("?"));
    }
  }

  private record Branch(
      int depth,
      Operation operation,
      List<Span> first,
      List<Span> second,
      Map<Operation, Branch> below) {
    Branch(int depth, Operation operation) {
      this(depth, operation, new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>());
    }

    Row toRow(NodeNames names) {
      return new Row(depth, operation, Side.of(first, names), Side.of(second, names));
    }
  }

  public static TraceComparison of(Trace first, Trace second, QueryService queries) {
    NodeNames names =
        NodeNames.of(
            queries, Stream.concat(first.spans().stream(), second.spans().stream()).toList());
    Branch top = new Branch(-1, new Operation("", SpanKind.UNSPECIFIED, "", ""));
    add(first, top, Branch::first, queries.operationNames());
    add(second, top, Branch::second, queries.operationNames());
    List<Row> rows = new ArrayList<>();
    Deque<Iterator<Branch>> open = new ArrayDeque<>(List.of(top.below().values().iterator()));
    while (!open.isEmpty() && rows.size() <= MAX_ROWS) {
      if (open.peek().hasNext()) {
        Branch next = open.peek().next();
        rows.add(next.toRow(names));
        open.push(next.below().values().iterator());
      } else {
        open.pop();
      }
    }
    return new TraceComparison(
        Header.of(first, queries),
        Header.of(second, queries),
        rows.stream().limit(MAX_ROWS).toList(),
        rows.size() > MAX_ROWS);
  }

  private static void add(
      Trace trace, Branch top, Function<Branch, List<Span>> side, OperationNames names) {
    TraceTree tree = new TraceTree(SharedSpanIds.separate(trace));
    Branch[] branches = new Branch[tree.size()];
    for (int i : tree.preOrder()) {
      Span span = tree.span(i);
      Branch parent = tree.parent(i) == TraceTree.NONE ? top : branches[tree.parent(i)];
      if (span.name().equals(SpanNames.RUNTIME_OPEN_SPAN)) { // a report about a slow span
        branches[i] = parent;
        continue;
      }
      branches[i] =
          parent
              .below()
              .computeIfAbsent(
                  Operation.of(span, names),
                  operation -> new Branch(parent.depth() + 1, operation));
      side.apply(branches[i]).add(span);
    }
  }
}
