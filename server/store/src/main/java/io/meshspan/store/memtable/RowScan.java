package io.meshspan.store.memtable;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TracePosition;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.TracePart;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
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

  /** All traces in the order of a segment: by start, then by descending id. */
  public static Iterator<TraceId> oldestFirst(SpanRows rows) {
    Row row = rows.published();
    long[] starts =
        IntStream.range(0, rows.traces.size()).mapToLong(trace -> startOf(trace, row)).toArray();
    Comparator<Integer> order =
        Comparator.<Integer>comparingLong(trace -> starts[trace])
            .thenComparing(
                trace -> new TracePosition(0, rows.traces.id(trace)), Comparator.reverseOrder());
    int[] sorted =
        IntStream.range(0, starts.length)
            .boxed()
            .sorted(order)
            .mapToInt(Integer::intValue)
            .toArray();
    return Arrays.stream(sorted).mapToObj(rows.traces::id).iterator();
  }

  private static long startOf(int trace, Row row) {
    long start = Long.MAX_VALUE;
    for (int each : row.rowsOf(trace)) {
      start = Math.min(start, row.at(each).startEpochNanos());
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
          candidates.add(new TracePosition(startOf(trace, row), id));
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
