package io.meshspan.query.analysis;

import io.meshspan.query.SharedSpanIds;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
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

/**
 * Two traces, aligned by the names and kinds on the path from the root. Nodes do not count: leaders
 * and routes differ from trace to trace.
 *
 * @param rows a parent before its children
 * @param isPartial whether the traces have more operations than rows
 */
public record TraceComparison(List<Row> rows, boolean isPartial) {
  private static final int MAX_ROWS = 500;

  /** The spans with one path, in the first and in the second trace. */
  public record Row(int depth, String name, SpanKind kind, List<Span> first, List<Span> second) {}

  private record Operation(String name, SpanKind kind) {}

  private record Branch(Row row, Map<Operation, Branch> below) {
    Branch(int depth, Operation operation) {
      this(
          new Row(depth, operation.name(), operation.kind(), new ArrayList<>(), new ArrayList<>()),
          new LinkedHashMap<>());
    }
  }

  public static TraceComparison of(Trace first, Trace second) {
    Branch top = new Branch(-1, new Operation("", SpanKind.UNSPECIFIED));
    add(first, top, Row::first);
    add(second, top, Row::second);
    List<Row> rows = new ArrayList<>();
    Deque<Iterator<Branch>> open = new ArrayDeque<>(List.of(top.below().values().iterator()));
    while (!open.isEmpty() && rows.size() <= MAX_ROWS) {
      if (open.peek().hasNext()) {
        Branch next = open.peek().next();
        rows.add(next.row());
        open.push(next.below().values().iterator());
      } else {
        open.pop();
      }
    }
    return new TraceComparison(rows.stream().limit(MAX_ROWS).toList(), rows.size() > MAX_ROWS);
  }

  private static void add(Trace trace, Branch top, Function<Row, List<Span>> side) {
    TraceTree tree = new TraceTree(SharedSpanIds.separate(trace));
    Branch[] branches = new Branch[tree.size()];
    for (int i : tree.preOrder()) {
      Span span = tree.span(i);
      Branch parent = tree.parent(i) == TraceTree.NONE ? top : branches[tree.parent(i)];
      branches[i] =
          parent
              .below()
              .computeIfAbsent(
                  new Operation(span.name(), span.kind()),
                  operation -> new Branch(parent.row().depth() + 1, operation));
      side.apply(branches[i].row()).add(span);
    }
  }

  /** The longest of some spans; they often run at the same time, so their sum says little. */
  public static Optional<Span> slowest(List<Span> spans) {
    return spans.stream().max(Comparator.comparingLong(Span::durationNanos));
  }
}
