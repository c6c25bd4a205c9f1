package io.meshspan.store.memtable;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TracePosition;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.TracePart;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The matching traces of a memtable, newest first. Spans arrive roughly in the order of their
 * start, so a search that ends early reads only the last chunks.
 */
public final class RowScan implements Iterator<TracePart> {
  private final Row row;
  private final TimeRange range;
  private final RowPredicate predicate;
  private final RowPredicate relative;
  private final Predicate<TraceId> isElsewhere;
  private final BooleanSupplier shouldContinue;
  private final Queue<TracePosition> candidates = new PriorityQueue<>();
  private final BitSet seenTraces = new BitSet();
  private int unread;
  private TracePart next;

  /**
   * Scans the rows that are published now.
   *
   * @param relative a trace may be skipped unless one of its spans matches this, or it has spans
   *     elsewhere
   */
  public RowScan(
      SpanRows rows,
      TraceFilter filter,
      SpanPredicate relative,
      Predicate<TraceId> isElsewhere,
      BooleanSupplier shouldContinue) {
    this.row = rows.published();
    this.unread = row.size;
    this.range = filter.range();
    this.predicate = new RowPredicate(filter.predicate());
    this.relative = new RowPredicate(relative);
    this.isElsewhere = isElsewhere;
    this.shouldContinue = shouldContinue;
  }

  /**
   * The traces with spans, or with log records, in a segment's order: by start, then by descending
   * id.
   */
  public static List<TraceId> oldestFirst(SpanRows rows, boolean ofRecords) {
    Row row = rows.published();
    long[] starts =
        IntStream.range(0, rows.traces.size())
            .mapToLong(trace -> startOf(trace, row, each -> each.isLog() == ofRecords))
            .toArray();
    Comparator<Integer> order =
        Comparator.<Integer>comparingLong(trace -> starts[trace])
            .thenComparing(
                trace -> new TracePosition(0, rows.traces.id(trace)), Comparator.reverseOrder());
    return IntStream.range(0, starts.length)
        .filter(trace -> starts[trace] >= 0)
        .boxed()
        .sorted(order)
        .map(rows.traces::id)
        .toList();
  }

  /** Returns -1 if no row is included. */
  private static long startOf(int trace, Row row, Predicate<Row> isIncluded) {
    long start = -1;
    for (int each : row.rowsOf(trace)) {
      if (isIncluded.test(row.at(each)) && (start < 0 || row.startEpochNanos() < start)) {
        start = row.startEpochNanos();
      }
    }
    return start;
  }

  @Override
  public boolean hasNext() {
    while (next == null && (unread > 0 || !candidates.isEmpty()) && shouldContinue.getAsBoolean()) {
      long latestUnread = unread == 0 ? Long.MIN_VALUE : row.at(unread - 1).chunk.latestStart;
      if (!candidates.isEmpty() && candidates.peek().startEpochNanos() > latestUnread) {
        TracePosition trace = candidates.remove();
        if (matches(trace.id())) {
          next = new TracePart(trace.id(), trace.startEpochNanos(), () -> row.spansOf(trace.id()));
        }
      } else if (latestUnread < range.startEpochNanos()) {
        unread = 0;
      } else {
        readGroup();
      }
    }
    return next != null;
  }

  private void readGroup() {
    int first = (unread - 1) & -Long.SIZE;
    long all = -1L >>> (Long.SIZE - (unread - first));
    unread = first;
    for (long rest = predicate.select(row.at(first), all); rest != 0; rest &= rest - 1) {
      int trace = row.at(first).atFirstOf(rest).chunk.traces[row.index];
      if (!seenTraces.get(trace) && row.isVisibleIn(range)) {
        seenTraces.set(trace);
        TraceId id = row.traceId();
        if (hasRow(row.rowsOf(trace), relative::mayMatch) || isElsewhere.test(id)) {
          candidates.add(new TracePosition(startOf(trace, row, any -> true), id));
        }
      }
    }
  }

  private boolean matches(TraceId id) {
    return hasRow(row.rowsOf(id), each -> each.isVisibleIn(range) && predicate.matches(each));
  }

  private boolean hasRow(int[] rows, Predicate<Row> test) {
    for (int each : rows) {
      if (test.test(row.at(each))) {
        return true;
      }
    }
    return false;
  }

  @Override
  public TracePart next() {
    if (!hasNext()) {
      throw new NoSuchElementException("no trace is left");
    }
    TracePart part = next;
    next = null;
    return part;
  }
}
