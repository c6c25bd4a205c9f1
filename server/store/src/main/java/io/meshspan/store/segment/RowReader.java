package io.meshspan.store.segment;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Decodes spans of a block. Rows are read or skipped in ascending order. */
final class RowReader {
  private final Block block;
  private final SegmentTables tables;
  private final IntFunction<TraceId> traceIds;
  private final BitSet omitted;
  private final int[] nextOfColumn;
  private int row;
  private int nextParent;
  private int nextForeignParent;
  private int nextMessage;
  private int nextTraceState;
  private int nextDropped;
  private int nextEventCount;
  private int nextEvent;
  private int nextLinkCount;
  private int nextLink;
  private int nextForeignLink;
  private int nextLinkedId;
  private int nextFragmentCount;
  private int nextFingerprint;

  /**
   * Starts at the first row.
   *
   * @param traceIds returns the trace id for a trace part number
   * @param omitted the columns whose attributes are left out
   */
  RowReader(Block block, IntFunction<TraceId> traceIds, BitSet omitted) {
    this.omitted = omitted;
    this.block = block;
    this.traceIds = traceIds;
    this.tables = block.tables();
    this.nextOfColumn = new int[tables.columns().size()];
  }

  /** Returns an independent reader at the same row. */
  RowReader copy() {
    RowReader copy = new RowReader(block, traceIds, omitted);
    System.arraycopy(nextOfColumn, 0, copy.nextOfColumn, 0, nextOfColumn.length);
    copy.row = row;
    copy.nextParent = nextParent;
    copy.nextForeignParent = nextForeignParent;
    copy.nextMessage = nextMessage;
    copy.nextTraceState = nextTraceState;
    copy.nextDropped = nextDropped;
    copy.nextEventCount = nextEventCount;
    copy.nextEvent = nextEvent;
    copy.nextLinkCount = nextLinkCount;
    copy.nextLink = nextLink;
    copy.nextForeignLink = nextForeignLink;
    copy.nextLinkedId = nextLinkedId;
    copy.nextFragmentCount = nextFragmentCount;
    copy.nextFingerprint = nextFingerprint;
    return copy;
  }

  int row() {
    return row;
  }

  void skip() {
    SpanShape shape = block.shape(row++);
    count(shape.columns());
    if (shape.has(SpanShape.HAS_PARENT)) {
      nextForeignParent += block.numbers(Section.PARENTS)[nextParent++] == 0 ? 1 : 0;
    }
    nextMessage += shape.has(SpanShape.HAS_STATUS_MESSAGE) ? 1 : 0;
    nextTraceState += shape.has(SpanShape.HAS_TRACE_STATE) ? 1 : 0;
    nextDropped += shape.has(SpanShape.HAS_DROPPED) ? 3 : 0;
    nextFingerprint += fragmentCount(shape);
    if (shape.has(SpanShape.HAS_EVENTS)) {
      int last = nextEvent + (int) block.numbers(Section.EVENT_COUNTS)[nextEventCount++];
      while (nextEvent < last) {
        count(eventShape(Section.EVENT_SHAPES, nextEvent++).columns());
      }
    }
    if (shape.has(SpanShape.HAS_LINKS)) {
      int last = nextLink + (int) block.numbers(Section.LINK_COUNTS)[nextLinkCount++];
      while (nextLink < last) {
        boolean foreign = block.numbers(Section.LINK_TRACES)[nextLink] == LinkTarget.FOREIGN;
        nextForeignLink += foreign ? 1 : 0;
        nextLinkedId += rowOfLink(nextLink) == LinkTarget.ELSEWHERE ? 1 : 0;
        count(eventShape(Section.LINK_SHAPES, nextLink++).columns());
      }
    }
  }

  private void count(List<Integer> columns) {
    for (int i = 0; i < columns.size(); i++) {
      nextOfColumn[columns.get(i)]++;
    }
  }

  private EventShape eventShape(int section, int index) {
    return tables.eventShapes().get((int) block.numbers(section)[index]);
  }

  Span read(TraceId trace, long start) {
    int here = row++;
    SpanShape shape = block.shape(here);
    Optional<SpanId> parent = shape.has(SpanShape.HAS_PARENT) ? parent(here) : Optional.empty();
    Status status = Status.UNSET;
    if (shape.has(SpanShape.HAS_STATUS_MESSAGE) || shape.status() != Status.Code.UNSET) {
      status = new Status(shape.status(), message(shape));
    }
    String traceState =
        shape.has(SpanShape.HAS_TRACE_STATE)
            ? block.texts(Section.TRACE_STATES).value(nextTraceState++)
            : "";
    Dropped dropped = shape.has(SpanShape.HAS_DROPPED) ? dropped() : Dropped.NOTHING;
    // The fingerprint of a fragment depends on all of its attributes.
    boolean readsAll = omitted.isEmpty() || shape.traits() >> SpanShape.FRAGMENT_SHIFT != 0;
    List<Attribute> attributes =
        readsAll ? attributes(shape.columns()) : wantedAttributes(shape.columns());
    return new Span(
        trace,
        new SpanId(block.numbers(Section.SPAN_IDS)[here]),
        parent,
        shape.name(),
        shape.kind(),
        start,
        start + block.numbers(Section.DURATIONS)[here],
        status,
        attributes,
        shape.has(SpanShape.HAS_EVENTS) ? events(start) : List.of(),
        shape.has(SpanShape.HAS_LINKS) ? links() : List.of(),
        traceState,
        shape.flags(),
        dropped,
        shape.scope(),
        shape.resource(),
        SpanFragment.ofCode(
            shape.traits() >> SpanShape.FRAGMENT_SHIFT, fingerprints(fragmentCount(shape))));
  }

  private int fragmentCount(SpanShape shape) {
    return shape.has(SpanShape.HAS_FINGERPRINTS)
        ? (int) block.numbers(Section.FRAGMENT_COUNTS)[nextFragmentCount++]
        : 0;
  }

  private List<Long> fingerprints(int count) {
    if (count == 0) {
      return List.of();
    }
    nextFingerprint += count;
    return Arrays.stream(
            block.numbers(Section.FINGERPRINTS), nextFingerprint - count, nextFingerprint)
        .boxed()
        .toList();
  }

  private Optional<SpanId> parent(int here) {
    long distance = block.numbers(Section.PARENTS)[nextParent++];
    long bits =
        distance == 0
            ? block.numbers(Section.FOREIGN_PARENTS)[nextForeignParent++]
            : block.numbers(Section.SPAN_IDS)[here - (int) distance];
    return Optional.of(new SpanId(bits));
  }

  private String message(SpanShape shape) {
    return shape.has(SpanShape.HAS_STATUS_MESSAGE)
        ? block.texts(Section.STATUS_MESSAGES).value(nextMessage++)
        : "";
  }

  private Dropped dropped() {
    long[] all = block.numbers(Section.DROPPED);
    nextDropped += 3;
    return new Dropped(
        (int) all[nextDropped - 3], (int) all[nextDropped - 2], (int) all[nextDropped - 1]);
  }

  private List<Attribute> attributes(List<Integer> columns) {
    Attribute[] attributes = new Attribute[columns.size()];
    for (int i = 0; i < attributes.length; i++) {
      int column = columns.get(i);
      attributes[i] = block.attribute(column, nextOfColumn[column]++);
    }
    return List.of(attributes);
  }

  private List<Attribute> wantedAttributes(List<Integer> columns) {
    List<Attribute> attributes = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      int column = columns.get(i);
      int index = nextOfColumn[column]++;
      if (!omitted.get(column)) {
        attributes.add(block.attribute(column, index));
      }
    }
    return attributes;
  }

  private List<Event> events(long start) {
    int count = (int) block.numbers(Section.EVENT_COUNTS)[nextEventCount++];
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      EventShape shape = eventShape(Section.EVENT_SHAPES, nextEvent);
      long time = start + block.numbers(Section.EVENT_TIMES)[nextEvent++];
      events.add(new Event(shape.text(), time, attributes(shape.columns()), shape.dropped()));
    }
    return events;
  }

  private List<Link> links() {
    int count = (int) block.numbers(Section.LINK_COUNTS)[nextLinkCount++];
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      EventShape shape = eventShape(Section.LINK_SHAPES, nextLink);
      long reference = block.numbers(Section.LINK_TRACES)[nextLink];
      TraceId trace = linkedTrace(reference);
      SpanId span = linkedSpan(reference, rowOfLink(nextLink++));
      links.add(new Link(trace, span, shape.text(), attributes(shape.columns()), shape.dropped()));
    }
    return links;
  }

  private long rowOfLink(int link) {
    return block.numbers(Section.LINK_ROWS)[link];
  }

  private SpanId linkedSpan(long reference, long row) {
    if (row == LinkTarget.ELSEWHERE) {
      return new SpanId(block.numbers(Section.LINK_SPANS)[nextLinkedId++]);
    }
    int first = block.firstRows()[(int) LinkTarget.traceOfBlock(reference)];
    return new SpanId(block.numbers(Section.SPAN_IDS)[first + (int) row - 1]);
  }

  private TraceId linkedTrace(long reference) {
    if (reference != LinkTarget.FOREIGN) {
      return traceIds.apply(LinkTarget.part(block.firstTrace(), reference));
    }
    long[] foreign = block.numbers(Section.LINK_FOREIGN_TRACES);
    int at = 2 * nextForeignLink++;
    return new TraceId(foreign[at], foreign[at + 1]);
  }
}
