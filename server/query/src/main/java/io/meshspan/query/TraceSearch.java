package io.meshspan.query;

import io.meshspan.query.names.RenamedAttributes;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;

/** One search: passes matching traces to a reader, within the result limit and the time limit. */
final class TraceSearch {
  private final TraceQuery query;
  private final SpanFilter filter;
  private final TraceLimit limit;
  private final TraceReader reader;
  private final Deadline deadline;
  private Completeness completeness = Completeness.COMPLETE;

  TraceSearch(
      TraceQuery query,
      SpanFilter filter,
      TraceLimit limit,
      TraceReader reader,
      Deadline deadline) {
    this.query = query;
    this.filter = filter;
    this.limit = limit;
    this.reader = reader;
    this.deadline = deadline;
  }

  Completeness run(QueryService queries) throws IOException {
    SpanPredicate required =
        RenamedAttributes.byEveryName(query.predicate().and(filter.required()));
    try {
      queries.scan(
          new TraceFilter(query.range(), required),
          TraceVisitor.asLongAs(this::hasTime, this::visit));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return completeness;
  }

  private boolean hasTime() {
    completeness = deadline.isExpired() ? Completeness.OUT_OF_TIME : completeness;
    return completeness != Completeness.OUT_OF_TIME;
  }

  private Next visit(Trace trace) {
    if (!filter.matchesSpanOf(trace, query.range())) {
      return hasTime() ? Next.CONTINUE : Next.STOP;
    }
    TraceLimit.Choice choice = limit.next(trace);
    if (choice == TraceLimit.Choice.SHOW) {
      deadline.pauseDuring(() -> read(trace));
      return Next.CONTINUE;
    }
    completeness = Completeness.LIMITED;
    return choice == TraceLimit.Choice.STOP ? Next.STOP : Next.CONTINUE;
  }

  private void read(Trace trace) {
    try {
      reader.read(trace);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
