package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Writes a segment; the package's page has the grammar. Not thread-safe. */
public final class SegmentWriter implements AutoCloseable {
  static final int ROWS_PER_BLOCK = 2_048;
  private static final long WEIGHT_PER_BLOCK = 8L << 20;

  /**
   * A trace in two blocks costs every query that meets it both of them, so small ones stay whole.
   */
  static final int MAX_UNSPLIT_SPANS = ROWS_PER_BLOCK / 4;

  private final Destination destination;
  private final Deflation deflation = new Deflation();
  private final SegmentTablesWriter tables = new SegmentTablesWriter();
  private final BlockWriter block = new BlockWriter(tables, deflation);
  private final SegmentRollups rollUps = new SegmentRollups();
  private final ByteWriter blockIndex = new ByteWriter();
  private final ByteWriter textFilters = new ByteWriter();
  private final TracePartNumbers parts = new TracePartNumbers();
  private final LongList foreignTargets = new LongList(); // both halves of each id
  private long weightOfBlock;
  private long position;
  private int blocks;
  private long spans;
  private long lastStart;

  public interface Destination {
    void write(byte[] bytes) throws IOException;
  }

  /** Writes the header. */
  public SegmentWriter(Destination destination) throws IOException {
    this.destination = destination;
    ByteWriter header = new ByteWriter();
    header.int32(SegmentFormat.MARKER);
    header.int8(SegmentFormat.VERSION);
    write(header.toBytes());
  }

  private void write(byte[] bytes) throws IOException {
    destination.write(bytes);
    position += bytes.length;
  }

  /**
   * Adds a trace; each trace only once.
   *
   * @param inOrder at least one span, by start; the first one starts no earlier than that of the
   *     trace before
   */
  public void add(TraceId trace, List<Span> inOrder) throws IOException {
    long firstStart = inOrder.get(0).startEpochNanos();
    if (firstStart < lastStart) {
      throw new IllegalArgumentException("a trace starts before the previous one");
    }
    lastStart = firstStart;
    if (inOrder.size() <= MAX_UNSPLIT_SPANS && block.rows() + inOrder.size() > ROWS_PER_BLOCK) {
      endBlock();
    }
    int from = 0;
    for (int i = 0; i < inOrder.size(); i++) {
      Span span = inOrder.get(i);
      rollUps.add(span);
      weightOfBlock += SpanHeapUsage.of(span);
      boolean full =
          block.rows() + (i + 1 - from) >= ROWS_PER_BLOCK || weightOfBlock >= WEIGHT_PER_BLOCK;
      if (full || i + 1 == inOrder.size()) {
        addPart(trace, firstStart, inOrder.subList(from, i + 1));
        from = i + 1;
      }
      if (full) {
        endBlock();
      }
    }
    spans += inOrder.size();
  }

  private void addPart(TraceId trace, long firstStart, List<Span> part) {
    int[] shapes = new int[part.size()];
    for (int i = 0; i < shapes.length; i++) {
      shapes[i] = tables.shape(part.get(i));
    }
    parts.add(trace);
    block.add(firstStart, part, shapes, this::linkReference);
  }

  private long linkReference(TraceId target) {
    int part = parts.firstOf(target);
    if (part < 0) {
      foreignTargets.add(target.high());
      foreignTargets.add(target.low());
      return LinkTarget.FOREIGN;
    }
    // The current part is numbered already.
    int firstOfBlock = parts.size() - 1 - block.traces();
    return LinkTarget.reference(firstOfBlock, part);
  }

  private void endBlock() throws IOException {
    if (block.rows() == 0) {
      return;
    }
    BlockBounds bounds = block.bounds();
    int rows = block.rows();
    int traces = block.traces();
    byte[] bytes = block.finish();
    blockIndex.varint(bytes.length);
    blockIndex.int32(SegmentFormat.checksum(ByteBuffer.wrap(bytes)));
    blockIndex.varint(rows);
    blockIndex.varint(traces);
    blockIndex.varint(bounds.leastStart());
    blockIndex.varint(bounds.mostStart() - bounds.leastStart());
    blockIndex.varint(bounds.mostDuration());
    blockIndex.varint(bounds.lastTraceStart());
    blockIndex.int8(bounds.hasLinks() ? 1 : 0);
    blockIndex.varint(StringFilter.write(block.textHashes(), textFilters));
    blocks++;
    weightOfBlock = 0;
    write(bytes);
  }

  public long spans() {
    return spans;
  }

  /** Completes the segment. */
  public void finish(SegmentHistory history) throws IOException {
    endBlock();
    TraceIdFilter.write(foreignTargets, textFilters);
    byte[] rollUpBytes = rollUps.write(tables, deflation);
    List<byte[]> sections =
        List.of(
            tables.write(deflation),
            index(history),
            parts.ids(),
            parts.order(),
            rollUpBytes,
            textFilters.toBytes());
    ByteWriter footer = new ByteWriter();
    for (byte[] section : sections) {
      footer.int64(position);
      footer.int64(section.length);
      footer.int32(SegmentFormat.checksum(ByteBuffer.wrap(section)));
      write(section);
    }
    footer.int8(SegmentFormat.VERSION);
    footer.int32(SegmentFormat.checksum(ByteBuffer.wrap(footer.toBytes())));
    footer.int32(SegmentFormat.MARKER);
    write(footer.toBytes());
  }

  private byte[] index(SegmentHistory history) {
    ByteWriter index = new ByteWriter();
    index.varint(spans);
    index.varint(history.tracesBegun());
    index.varint(history.level());
    index.varint(history.replaces().size());
    history.replaces().forEach(index::varint);
    index.varint(tables.weight());
    index.varint(blocks);
    index.raw(blockIndex);
    for (TraceId id : history.revisedTraces()) {
      index.int64(id.high());
      index.int64(id.low());
    }
    return index.toBytes();
  }

  @Override
  public void close() {
    deflation.close();
  }
}
