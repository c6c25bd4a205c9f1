package io.meshspan.store.memtable;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.EnumCodes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Encoded spans, in the order of their arrival. One writer at a time, many readers. */
public final class SpanRows {
  private static final RowChunk[] NO_CHUNKS = {};

  /** Larger details get their own array, so that little of a page stays unused. */
  private static final int MAX_PAGED_BYTES = ChunkPool.PAGE_BYTES / 4;

  final TraceIndex traces = new TraceIndex();
  final ValueTable<String> names = new ValueTable<>();
  final ValueTable<Resource> resources = new ValueTable<>();
  final ValueTable<Scope> scopes = new ValueTable<>();
  final RowCodec codec = new RowCodec();

  /** The rows whose spans have a newer version in another source. */
  final Set<Integer> hidden = ConcurrentHashMap.newKeySet();

  private final ChunkPool pool;
  private final List<byte[]> pages = new ArrayList<>();
  private int pageEnd = ChunkPool.PAGE_BYTES;
  private volatile RowChunk[] chunks = NO_CHUNKS;
  private volatile int published;
  private int size;
  private long bytes;

  public SpanRows(ChunkPool pool) {
    this.pool = pool;
  }

  /**
   * Adds a span, which readers see after {@link #publish}. If memory runs out, it adds nothing.
   *
   * @param replaced the rows of its earlier versions
   */
  public void add(Span span, int... replaced) {
    if (size == chunks.length * RowChunk.ROWS) {
      RowChunk[] more = Arrays.copyOf(chunks, chunks.length + 1);
      more[chunks.length] = pool.take();
      more[chunks.length].latestStart = size == 0 ? 0 : chunkOf(size - 1).latestStart;
      chunks = more;
    }
    RowChunk chunk = chunkOf(size);
    int index = size % RowChunk.ROWS;
    bytes += RowChunk.ROW_BYTES + span.name().length() + codec.encode(span);
    setDetails(chunk, index);
    setColumns(span, chunk, index);
    setShared(span, chunk, index);
    int trace = traces.find(span.traceId());
    chunk.traces[index] = trace < 0 ? traces.size() : trace;
    chunk.previous[index] = traces.lastRow(trace);
    chunk.replacements[index] = 0;
    traces.add(span.traceId(), size);
    for (int row : replaced) {
      chunkOf(row).replacements[row % RowChunk.ROWS] = size;
    }
    size++;
  }

  private void setDetails(RowChunk chunk, int index) {
    int length = codec.size();
    chunk.lengths[index] = length;
    if (length > MAX_PAGED_BYTES) {
      chunk.pages[index] = codec.toBytes();
      chunk.offsets[index] = 0;
      return;
    }
    if (pageEnd + length > ChunkPool.PAGE_BYTES) {
      pages.add(pool.takePage());
      pageEnd = 0;
    }
    chunk.pages[index] = pages.get(pages.size() - 1);
    chunk.offsets[index] = pageEnd;
    codec.copyTo(chunk.pages[index], pageEnd);
    pageEnd += length;
  }

  private static void setColumns(Span span, RowChunk chunk, int index) {
    AttributeFilter filter = new AttributeFilter(span);
    chunk.keyFilters[index] = filter.keys;
    chunk.valueFilters[index] = filter.values;
    chunk.ids[index] = span.spanId().bits();
    chunk.hasParent[index] = span.parent().isPresent();
    chunk.parents[index] = span.parent().isPresent() ? span.parent().get().bits() : 0;
    chunk.starts[index] = span.startEpochNanos();
    chunk.ends[index] = span.endEpochNanos();
    chunk.kinds[index] = (byte) EnumCodes.KINDS.indexOf(span.kind());
    chunk.statuses[index] = (byte) EnumCodes.STATUSES.indexOf(span.status().code());
    chunk.hasLinks[index] = !span.links().isEmpty();
    if (span.startEpochNanos() > chunk.latestStart) {
      chunk.latestStart = span.startEpochNanos();
    }
  }

  private void setShared(Span span, RowChunk chunk, int index) {
    int before = resources.size() + scopes.size();
    chunk.names[index] = names.add(span.name());
    chunk.resources[index] = resources.add(span.resource());
    chunk.scopes[index] = scopes.add(span.scope());
    if (resources.size() + scopes.size() > before) {
      bytes += SpanHeapUsage.ofShared(span);
    }
  }

  /** Gives the rows' memory to the pool. A cursor that moves afterwards throws. */
  public void recycle() {
    RowChunk[] used = chunks;
    chunks = NO_CHUNKS;
    for (RowChunk chunk : used) {
      pool.give(chunk);
    }
    pages.forEach(pool::givePage);
    pages.clear();
  }

  public void publish() {
    published = size;
  }

  /** Returns a cursor over the rows that are published now. */
  public Row published() {
    return new Row(this, published);
  }

  /** Returns a cursor over all rows. Only for the writer. */
  public Row written() {
    return new Row(this, size);
  }

  /** The number of a trace's rows, including replaced and unpublished ones. */
  public int countOf(TraceId id) {
    return traces.rowCount(traces.find(id));
  }

  /**
   * The size of all spans if no string were shared. It bounds their heap usage, and their segment.
   * Only for the writer.
   */
  public long bytes() {
    return bytes;
  }

  /** Sets which spans of a trace are hidden, by their indexes in {@link Row#spansOf}. */
  public void hide(TraceId id, BitSet spans) {
    Row row = published();
    Map<Integer, Span> byRow = new TreeMap<>();
    for (int number : row.rowsOf(id)) {
      byRow.put(number, row.at(number).span());
    }
    List<Integer> sorted =
        byRow.keySet().stream().sorted(Comparator.comparing(byRow::get, Trace.BY_START)).toList();
    for (int i = 0; i < sorted.size(); i++) {
      if (spans.get(i)) {
        hidden.add(sorted.get(i));
      } else {
        hidden.remove(sorted.get(i));
      }
    }
  }

  public int traceCount() {
    return traces.size();
  }

  public int hiddenCount() {
    return hidden.size();
  }

  RowChunk chunkOf(int row) {
    return chunks[row / RowChunk.ROWS];
  }
}
