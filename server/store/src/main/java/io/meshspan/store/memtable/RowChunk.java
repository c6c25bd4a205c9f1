package io.meshspan.store.memtable;

import io.meshspan.store.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The columns of consecutive rows. */
final class RowChunk {
  static final int ROWS = 256;

  /** What the columns take for each row, without its details. */
  static final int ROW_BYTES = 6 * Long.BYTES + 7 * Integer.BYTES + 4;

  final long[] ids = new long[ROWS];
  final long[] parents = new long[ROWS];
  final long[] starts = new long[ROWS];
  final long[] ends = new long[ROWS];

  // See AttributeFilter.
  final long[] keyFilters = new long[ROWS];
  final long[] valueFilters = new long[ROWS];

  // Numbers in the tables of SpanRows, and in EnumCodes.
  final int[] traces = new int[ROWS];
  final int[] names = new int[ROWS];
  final int[] resources = new int[ROWS];
  final int[] scopes = new int[ROWS];
  final byte[] kinds = new byte[ROWS];
  final byte[] statuses = new byte[ROWS];

  final boolean[] hasParent = new boolean[ROWS];
  final boolean[] hasLinks = new boolean[ROWS];

  /** The previous row of the same trace, or -1. */
  final int[] previous = new int[ROWS];

  /** The row with a newer version of the span, or 0. */
  final int[] replacements = new int[ROWS];

  /** The latest start in this chunk and all before it. */
  volatile long latestStart;

  private final int[] offsets = new int[ROWS + 1];
  private volatile byte[] details = new byte[32 * ROWS];

  /** The bytes that are reserved for details. */
  int capacity() {
    return details.length;
  }

  void setDetails(int index, ByteWriter encoded) {
    int end = Math.addExact(offsets[index], encoded.size());
    if (end > details.length) {
      int growth =
          (int)
              Math.min(
                  end,
                  (long) end
                      * (ROWS - index)
                      / (index + 1)); // for the remaining rows, at the mean size
      details = Arrays.copyOf(details, Math.max(end, end + growth + end / 8));
    }
    encoded.copyTo(details, offsets[index]);
    offsets[index + 1] = end;
  }

  ByteBuffer details(int index) {
    return ByteBuffer.wrap(details, offsets[index], offsets[index + 1] - offsets[index]);
  }
}
