package io.meshspan.store.segment;

import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Detects content that is invalid although its checksum matches. Queries decode few columns and
 * validate little. If one throws, the whole segment is decoded to tell corruption from a failure in
 * the query's callbacks. Thread-safe.
 */
final class CorruptionDetector {
  private final Segment segment;

  CorruptionDetector(Segment segment) {
    this.segment = segment;
  }

  <T> T get(Supplier<T> query) {
    try {
      return query.get();
    } catch (IllegalArgumentException
        | IndexOutOfBoundsException
        | BufferUnderflowException
        | ArithmeticException e) {
      if (markInvalidBlocks()) {
        throw damaged("a block is invalid; repeat the query, which then skips its spans", e);
      }
      throw e;
    }
  }

  void run(Runnable query) {
    var unused =
        get(
            () -> {
              query.run();
              return true;
            });
  }

  Iterator<TracePart> scan(Iterator<TracePart> parts) {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return get(parts::hasNext);
      }

      @Override
      public TracePart next() {
        TracePart part = get(parts::next);
        return new TracePart(part.id(), part.startEpochNanos(), () -> get(part.spans()));
      }
    };
  }

  /** Decodes a section that all blocks share. */
  <T> T shared(String name, Supplier<T> decoder) {
    try {
      return decoder.get();
    } catch (RuntimeException e) {
      throw damaged(
          "its " + name + " are invalid; move the file to another directory and restart", e);
    }
  }

  private UncheckedIOException damaged(String problem, RuntimeException cause) {
    String message = "segment " + segment.path() + ": " + problem;
    return new UncheckedIOException(message, new DamagedSegmentException(message, cause));
  }

  private boolean markInvalidBlocks() {
    SegmentTables tables = segment.tables();
    // Shared strings are inflated on demand. If they are invalid, no block is to blame.
    var unused = shared("tables", () -> tables.strings().stream().mapToLong(String::length).sum());
    for (BlockIndex.Entry entry : segment.index().entries()) {
      try {
        segment.block(entry.number(), tables).ifPresent(this::decode);
      } catch (RuntimeException e) {
        segment.markDamaged(entry.number());
      }
    }
    return !segment.damagedBlocks().isEmpty();
  }

  /** Also decodes values that no row refers to, because column scans read them. */
  private void decode(Block block) {
    new BlockTraceReader(segment, block).decodeAll();
    for (int section = 0; section < Section.FIRST_COLUMN; section++) {
      if (section != Section.STATUS_MESSAGES && section != Section.TRACE_STATES) {
        block.numbers(section);
      }
    }
    checkShapes(block, Section.EVENT_COUNTS, Section.EVENT_SHAPES);
    checkShapes(block, Section.LINK_COUNTS, Section.LINK_SHAPES);
    int section = Section.FIRST_COLUMN;
    for (Column column : block.tables().columns()) {
      if (column.type().isString()) {
        StringColumn texts = block.texts(section++);
        texts.entries().forEach(column::value);
        checkIndexes(texts.codes(), texts.entries().size());
      } else {
        block.numbers(section++);
      }
    }
  }

  private static void checkShapes(Block block, int counts, int shapes) {
    checkIndexes(block.numbers(counts), block.numbers(shapes).length + 1);
    checkIndexes(block.numbers(shapes), block.tables().eventShapes().size());
  }

  private static void checkIndexes(long[] indexes, int size) {
    for (long index : indexes) {
      Objects.checkIndex(index, size);
    }
  }
}
