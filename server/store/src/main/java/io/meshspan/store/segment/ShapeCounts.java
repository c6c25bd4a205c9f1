package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import java.util.BitSet;
import java.util.Optional;

/**
 * Encodes how many spans of each shape the block ranges of a segment have.
 *
 * <pre>
 * counts := range*
 * range  := ((shape - previous shape, or shape + 1 for the first):varint spans:varint)* 0
 * </pre>
 */
public final class ShapeCounts {
  private ShapeCounts() {}

  /** The stored counts of one segment. Thread-safe. */
  public interface Source {
    /** Returns their {@link ShapeCounts#sum}; empty while there are none. */
    Optional<long[]> sum(BitSet shapes);
  }

  /**
   * Counts spans, including hidden ones. Returns no bytes if it needs more than {@code maxBytes}.
   */
  public static byte[] of(Segment segment, int maxBytes) {
    ByteWriter out = new ByteWriter();
    for (BlockRange run : BlockRange.of(segment.index(), TimeRange.ALWAYS)) {
      int[] spans = segment.corruptionDetector().get(() -> count(segment, run));
      int previous = -1;
      for (int shape = 0; shape < spans.length; shape++) {
        if (spans[shape] > 0) {
          out.varint((long) shape - previous);
          out.varint(spans[shape]);
          previous = shape;
        }
      }
      out.varint(0);
      if (out.size() > maxBytes) {
        return new byte[0];
      }
    }
    return out.toBytes();
  }

  private static int[] count(Segment segment, BlockRange run) {
    SegmentTables tables = segment.tables();
    int[] spans = new int[tables.shapes().size()];
    for (int number = run.from(); number < run.to(); number++) {
      segment
          .block(number, tables)
          .ifPresent(
              block -> {
                for (long shape : block.numbers(Section.SHAPES)) {
                  spans[(int) shape]++;
                }
              });
    }
    return spans;
  }

  /**
   * The number of spans with these shapes in each block range. Invalid content causes a runtime
   * exception.
   */
  public static long[] sum(ByteReader in, BitSet shapes) {
    LongList sums = new LongList();
    while (!in.atEnd()) {
      long sum = 0;
      int shape = -1;
      for (int distance = (int) in.varint(); distance != 0; distance = (int) in.varint()) {
        shape += distance;
        long spans = in.varint();
        sum += shapes.get(shape) ? spans : 0;
      }
      sums.add(sum);
    }
    return sums.toArray();
  }
}
