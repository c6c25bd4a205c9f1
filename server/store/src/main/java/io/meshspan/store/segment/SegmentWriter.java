package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Writes a segment; the package documentation specifies the format. Not thread-safe. */
public final class SegmentWriter implements AutoCloseable {
  static final int ROWS_PER_BLOCK = 2_048;

  /** Writing a block takes about six copies of it, and a merge holds one of each input. */
  static final long MAX_BLOCK_HEAP_BYTES =
      Math.min(8L << 20, Runtime.getRuntime().maxMemory() / 128);

  /**
   * Traces up to this size start a new block rather than being split: a split trace makes every
   * query read both blocks.
   */
  static final int MAX_UNSPLIT_SPANS = ROWS_PER_BLOCK / 4;

  private final Destination destination;
  private final DeflateCodec codec = new DeflateCodec();
  private final SegmentTablesWriter tables = new SegmentTablesWriter();
  private final BlockWriter block = new BlockWriter(tables, codec);
  private final SegmentRollups rollups = new SegmentRollups();
  private final ByteWriter blockIndex = new ByteWriter();
  private final ByteWriter textFilters = new ByteWriter();
  private final TracePartIndexWriter parts = new TracePartIndexWriter();
  private final LongList foreignTargets = new LongList(); // both halves of each id
  private int rowsPerBlock = ROWS_PER_BLOCK;
  private long blockHeapBytes;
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

  /** Reading one trace then takes a third of the time, and a scan a fifth longer. */
  public void useSmallBlocks() {
    rowsPerBlock = MAX_UNSPLIT_SPANS;
  }

  private void write(byte[] bytes) throws IOException {
    destination.write(bytes);
    position += bytes.length;
  }

  /**
   * Adds a trace. Each trace must be added only once.
   *
   * @param inOrder at least one span, sorted by start. The trace must not start before the previous
   *     one.
   */
  public void add(TraceId trace, List<Span> inOrder) throws IOException {
    long firstStart = inOrder.get(0).startEpochNanos();
    if (firstStart < lastStart) {
      throw new IllegalArgumentException("a trace starts before the previous one");
    }
    lastStart = firstStart;
    if (inOrder.size() <= MAX_UNSPLIT_SPANS && block.rows() + inOrder.size() > rowsPerBlock) {
      endBlock();
    }
    int from = 0;
    for (int i = 0; i < inOrder.size(); i++) {
      Span span = inOrder.get(i);
      rollups.add(span);
      blockHeapBytes += SpanHeapUsage.of(span);
      boolean full =
          block.rows() + (i + 1 - from) >= rowsPerBlock || blockHeapBytes >= MAX_BLOCK_HEAP_BYTES;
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
    blockIndex.varint(bounds.minStart());
    blockIndex.varint(bounds.maxStart() - bounds.minStart());
    blockIndex.varint(bounds.maxDuration());
    blockIndex.varint(bounds.lastTraceStart());
    blockIndex.int8(bounds.hasLinks() ? 1 : 0);
    blockIndex.varint(StringBloomFilter.write(block.textHashes(), textFilters));
    blocks++;
    blockHeapBytes = 0;
    write(bytes);
  }

  /** Completes the segment. */
  public void finish(SegmentLineage lineage) throws IOException {
    endBlock();
    TraceIdBloomFilter.write(foreignTargets, textFilters);
    byte[] rollupBytes = rollups.write(tables, codec);
    List<byte[]> sections =
        List.of(
            tables.write(codec),
            index(lineage),
            parts.ids(),
            parts.order(),
            rollupBytes,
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

  private byte[] index(SegmentLineage lineage) {
    ByteWriter index = new ByteWriter();
    index.varint(spans);
    index.varint(lineage.newTraces());
    index.varint(lineage.level());
    index.varint(lineage.replaces().size());
    lineage.replaces().forEach(index::varint);
    index.varint(tables.heapBytes());
    index.varint(blocks);
    index.raw(blockIndex);
    for (TraceId id : lineage.revisedTraces()) {
      index.int64(id.high());
      index.int64(id.low());
    }
    return index.toBytes();
  }

  @Override
  public void close() {
    codec.close();
  }
}
