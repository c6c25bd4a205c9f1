package io.meshspan.query.search;

import io.meshspan.query.limits.Completeness;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;

/** One search: passes traces to a reader, within the result limit and the time limit. */
public final class TraceSearch implements TraceVisitor {
  private final TraceLimit limit;
  private final TraceReader reader;
  private final Deadline deadline;
  private Completeness completeness = Completeness.COMPLETE;

  public TraceSearch(TraceLimit limit, TraceReader reader, Deadline deadline) {
    this.limit = limit;
    this.reader = reader;
    this.deadline = deadline;
  }

  /** Runs a scan that passes the matching traces to this visitor. */
  public Completeness run(Runnable scan) throws IOException {
    try {
      scan.run();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return completeness;
  }

  @Override
  public Next onIdle() {
    completeness = deadline.isExpired() ? Completeness.OUT_OF_TIME : completeness;
    return completeness == Completeness.OUT_OF_TIME ? Next.STOP : Next.CONTINUE;
  }

  @Override
  public Next visit(Trace trace) {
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
