package io.meshspan.store.memtable;

import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.EnumCodes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A cursor over the rows that existed when it was created. Only {@link #span} and {@link
 * #attribute} decode one. Not thread-safe.
 */
public final class Row implements SpanCursor {
  final SpanRows rows;
  final int size;
  RowChunk chunk;
  int index;
  private int number;
  private List<String> keys = List.of();
  private Span span; // null until it is decoded

  Row(SpanRows rows, int size) {
    this.rows = rows;
    this.size = size;
  }

  /** Moves to a row, and returns this cursor. */
  public Row at(int row) {
    number = row;
    chunk = rows.chunkOf(row);
    index = row % RowChunk.ROWS;
    span = null;
    return this;
  }

  /** The index in the chunk at which this row's group begins; see {@link RowSelector}. */
  int groupIndex() {
    return index & -Long.SIZE;
  }

  /** Moves to the row of this group that has the lowest of these bits. */
  Row atFirstOf(long bits) {
    int step = groupIndex() + Long.numberOfTrailingZeros(bits) - index;
    if (step != 0) {
      number += step;
      index += step;
      span = null;
    }
    return this;
  }

  /** The rows of a trace's spans, including hidden ones, by arrival. Moves the cursor. */
  public int[] rowsOf(TraceId id) {
    return rowsOf(rows.traces.find(id));
  }

  /** The same by the trace's number, which is below {@link SpanRows#traceCount}. */
  public int[] rowsOf(int trace) {
    int last = rows.traces.lastRow(trace);
    int[] found = new int[rows.traces.rowCount(trace)];
    int from = found.length;
    for (int row = last; row >= 0; row = chunk.previous[index]) {
      if (at(row).isCurrent()) {
        found[--from] = row;
      }
    }
    return from == 0 ? found : Arrays.copyOfRange(found, from, found.length);
  }

  /** A trace's spans, including hidden ones, in the order of their start. Moves the cursor. */
  public List<Span> spansOf(TraceId id) {
    int[] found = rowsOf(id);
    Span[] spans = new Span[found.length];
    for (int i = 0; i < found.length; i++) {
      spans[i] = at(found[i]).decode(id);
    }
    Arrays.sort(spans, Trace.BY_START);
    return List.of(spans);
  }

  /** Moves to each visible row of a trace. */
  public void forEachOf(TraceId id, Consumer<Row> action) {
    for (int row : rowsOf(id)) {
      if (at(row).isVisible()) {
        action.accept(this);
      }
    }
  }

  /** Moves to each visible row that starts in a range. */
  public void forEachIn(TimeRange range, Consumer<Row> action) {
    for (int row = 0; row < size; row++) {
      if (at(row).isVisibleIn(range)) {
        action.accept(this);
      }
    }
  }

  /** Moves to each matching row, until the observer stops. */
  public Next observe(SpanProjection projection, SpanObserver observer) {
    keys = projection.keys();
    RowPredicate predicate = new RowPredicate(projection.predicate());
    for (int row = 0; row < size; row++) {
      if (row % RowChunk.ROWS == 0 && observer.onIdle() == Next.STOP) {
        return Next.STOP;
      }
      if (at(row).isVisibleIn(projection.range())
          && predicate.matches(this)
          && observer.accept(this) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  private boolean isCurrent() {
    int replacement = chunk.replacements[index];
    return number < size && (replacement == 0 || replacement >= size);
  }

  private boolean isVisible() {
    return isCurrent() && (rows.hidden.isEmpty() || !rows.hidden.contains(number));
  }

  public boolean isVisibleIn(TimeRange range) {
    return range.contains(startEpochNanos()) && isVisible();
  }

  @Override
  public TraceId traceId() {
    return rows.traces.id(chunk.traces[index]);
  }

  public SpanId spanId() {
    return new SpanId(chunk.ids[index]);
  }

  public Optional<SpanId> parent() {
    return chunk.hasParent[index]
        ? Optional.of(new SpanId(chunk.parents[index]))
        : Optional.empty();
  }

  public String name() {
    return rows.names.get(chunk.names[index]);
  }

  public SpanKind kind() {
    return EnumCodes.KINDS.get(chunk.kinds[index]);
  }

  public Status.Code status() {
    return EnumCodes.STATUSES.get(chunk.statuses[index]);
  }

  public Resource resource() {
    return rows.resources.get(chunk.resources[index]);
  }

  Scope scope() {
    return rows.scopes.get(chunk.scopes[index]);
  }

  public boolean hasLinks() {
    return chunk.hasLinks[index];
  }

  public Span.Identity identity() {
    return new Span.Identity(spanId(), kind(), resource().service(), isLog());
  }

  boolean isLog() {
    return name().equals(LogSpans.NAME);
  }

  @Override
  public SeriesKey series() {
    return new SeriesKey(name(), kind(), status(), resource(), scope());
  }

  @Override
  public long startEpochNanos() {
    return chunk.starts[index];
  }

  @Override
  public long durationNanos() {
    return Math.max(0, chunk.ends[index] - chunk.starts[index]);
  }

  @Override
  public Optional<AttributeValue> attribute(int key) {
    return AttributeFilter.mayHave(this, keys.get(key))
        ? SpanCursor.of(span(), keys).attribute(key)
        : Optional.empty();
  }

  /** False only if the span has none of these attributes. Decodes nothing. */
  public boolean mayHaveAny(List<String> attributes) {
    for (String key : attributes) {
      if (AttributeFilter.mayHave(this, key)) {
        return true;
      }
    }
    return false;
  }

  public Span span() {
    if (span == null) {
      span = decode(traceId());
    }
    return span;
  }

  private Span decode(TraceId trace) {
    SpanBuilder columns =
        Span.builder(trace, spanId(), name())
            .parent(parent())
            .kind(kind())
            .times(chunk.starts[index], chunk.ends[index])
            .scope(scope())
            .resource(resource());
    return rows.codec.decode(chunk.details(index), columns, status());
  }
}
