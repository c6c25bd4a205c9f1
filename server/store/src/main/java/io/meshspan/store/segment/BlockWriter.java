package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Encodes the rows of one block as columns. */
final class BlockWriter {
  private static final int AMBIGUOUS_ROW = -1;

  private final SegmentTablesWriter tables;
  private final DeflateCodec codec;
  private final LongList[] numbers = new LongList[Section.FIRST_COLUMN];
  private final Map<Integer, List<String>> texts =
      Map.of(Section.STATUS_MESSAGES, new ArrayList<>(), Section.TRACE_STATES, new ArrayList<>());
  private final ColumnsWriter columns;
  private final LongList firstRows = new LongList();
  private int rows;
  private int traces;
  private BlockBounds bounds = BlockBounds.NONE;

  BlockWriter(SegmentTablesWriter tables, DeflateCodec codec) {
    this.tables = tables;
    this.codec = codec;
    this.columns = new ColumnsWriter(tables, codec);
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = new LongList();
    }
  }

  int rows() {
    return rows;
  }

  int traces() {
    return traces;
  }

  BlockBounds bounds() {
    return bounds;
  }

  /**
   * Adds a trace or a part of one.
   *
   * @param firstStart the start of the trace's first span in this segment
   * @param spans in the order of their start
   * @param shapes the shape number of each span
   * @param linkReferences encodes the target trace of a link; see {@link LinkTarget}
   */
  void add(
      long firstStart, List<Span> spans, int[] shapes, ToLongFunction<TraceId> linkReferences) {
    numbers[Section.TRACE_STARTS].add(firstStart);
    numbers[Section.TRACE_ROWS].add(spans.size());
    firstRows.add(rows);
    Map<SpanId, Integer> rowOf = new HashMap<>();
    for (int i = 0; i < spans.size(); i++) {
      rowOf.merge(spans.get(i).spanId(), rows + i, (one, other) -> AMBIGUOUS_ROW);
    }
    long before = firstStart;
    for (int i = 0; i < spans.size(); i++) {
      Span span = spans.get(i);
      numbers[Section.STARTS].add(span.startEpochNanos() - before);
      before = span.startEpochNanos();
      add(span, shapes[i], rowOf);
      for (int link = 0; link < span.links().size(); link++) {
        add(span.links().get(link), linkReferences);
      }
      bounds = bounds.with(span);
      rows++;
    }
    traces++;
    bounds = bounds.endingWith(firstStart);
  }

  private void add(Span span, int shape, Map<SpanId, Integer> rowOf) {
    numbers[Section.SHAPES].add(shape);
    numbers[Section.SPAN_IDS].add(span.spanId().bits());
    numbers[Section.DURATIONS].add(span.endEpochNanos() - span.startEpochNanos());
    if (span.parent().isPresent()) {
      Integer parentRow = rowOf.get(span.parent().get());
      boolean here = parentRow != null && parentRow != AMBIGUOUS_ROW;
      numbers[Section.PARENTS].add(here ? rows - parentRow : 0);
      if (!here) {
        numbers[Section.FOREIGN_PARENTS].add(span.parent().get().bits());
      }
    }
    if (!span.status().message().isEmpty()) {
      texts.get(Section.STATUS_MESSAGES).add(span.status().message());
    }
    if (!span.traceState().isEmpty()) {
      texts.get(Section.TRACE_STATES).add(span.traceState());
    }
    if (!span.dropped().equals(Dropped.NOTHING)) {
      numbers[Section.DROPPED].add(span.dropped().attributes());
      numbers[Section.DROPPED].add(span.dropped().events());
      numbers[Section.DROPPED].add(span.dropped().links());
    }
    columns.add(span.attributes(), tables.columnsOfShape(shape));
    if (!span.events().isEmpty()) {
      numbers[Section.EVENT_COUNTS].add(span.events().size());
      span.events().forEach(event -> add(event, span.startEpochNanos()));
    }
    if (!span.links().isEmpty()) {
      numbers[Section.LINK_COUNTS].add(span.links().size());
    }
    if (SpanFragment.isMerged(span)) {
      List<Long> fingerprints = span.fragment().orElseThrow().merged();
      numbers[Section.FRAGMENT_COUNTS].add(fingerprints.size());
      fingerprints.forEach(numbers[Section.FINGERPRINTS]::add);
    }
  }

  private void add(Event event, long spanStart) {
    int shape = tables.shape(event);
    numbers[Section.EVENT_SHAPES].add(shape);
    numbers[Section.EVENT_TIMES].add(event.epochNanos() - spanStart);
    columns.add(event.attributes(), tables.columnsOfEventShape(shape));
  }

  private void add(Link link, ToLongFunction<TraceId> linkReferences) {
    int shape = tables.shape(link);
    numbers[Section.LINK_SHAPES].add(shape);
    long reference = linkReferences.applyAsLong(link.traceId());
    numbers[Section.LINK_TRACES].add(reference);
    if (reference == LinkTarget.FOREIGN) {
      numbers[Section.LINK_FOREIGN_TRACES].add(link.traceId().high());
      numbers[Section.LINK_FOREIGN_TRACES].add(link.traceId().low());
    }
    long row = rowOf(link, reference);
    numbers[Section.LINK_ROWS].add(row);
    if (row == LinkTarget.ELSEWHERE) {
      numbers[Section.LINK_SPANS].add(link.spanId().bits());
    }
    columns.add(link.attributes(), tables.columnsOfEventShape(shape));
  }

  /** The row of a link's target in this block; see {@link LinkTarget}. */
  private long rowOf(Link link, long reference) {
    long trace = LinkTarget.traceOfBlock(reference);
    if (reference == LinkTarget.FOREIGN || trace < 0) {
      return LinkTarget.ELSEWHERE;
    }
    LongList ids = numbers[Section.SPAN_IDS];
    int first = (int) firstRows.get((int) trace);
    int end = trace == traces ? ids.size() : (int) firstRows.get((int) trace + 1);
    for (int row = first; row < end; row++) {
      if (ids.get(row) == link.spanId().bits()) {
        return row - first + 1L;
      }
    }
    return LinkTarget.ELSEWHERE;
  }

  /** The hashes of all strings in the last finished block. */
  LongList textHashes() {
    return columns.textHashes();
  }

  /** Returns the encoded block and resets this writer. */
  byte[] finish() {
    SectionWriter sections = new SectionWriter();
    for (int id = 0; id < numbers.length; id++) {
      ByteWriter section = new ByteWriter();
      LongList row = numbers[id];
      if (row.size() > 0) {
        if (isRaw(id)) {
          row.writeRaw(section);
        } else {
          row.writeIntegers(codec, section);
        }
        sections.add(id, row.size(), section);
      } else if (!texts.getOrDefault(id, List.of()).isEmpty()) {
        StringColumn.write(texts.get(id), tables, codec, section);
        sections.add(id, texts.get(id).size(), section);
      }
    }
    columns.write(numbers[Section.SHAPES].toArray(), sections);
    ByteWriter block = new ByteWriter();
    block.varint(rows);
    block.varint(traces);
    sections.writeTo(block);
    clear();
    return block.toBytes();
  }

  static boolean isRaw(int id) {
    return id == Section.SPAN_IDS
        || id == Section.FOREIGN_PARENTS
        || id == Section.FINGERPRINTS
        || id == Section.LINK_SPANS
        || id == Section.LINK_FOREIGN_TRACES;
  }

  private void clear() {
    for (LongList row : numbers) {
      row.clear();
    }
    firstRows.clear();
    texts.values().forEach(List::clear);
    rows = 0;
    traces = 0;
    bounds = BlockBounds.NONE;
  }
}
