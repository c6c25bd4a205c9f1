package io.meshspan.store.memtable;

import java.nio.ByteBuffer;

/** The columns of consecutive rows. */
final class RowChunk {
  static final int ROWS = 256;

  /** What the columns take for each row, without its details. */
  static final int ROW_BYTES = 6 * Long.BYTES + 9 * Integer.BYTES + 4;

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

  // Where each row's details are. Rows share a page, except for large ones.
  final byte[][] pages = new byte[ROWS][];
  final int[] offsets = new int[ROWS];
  final int[] lengths = new int[ROWS];

  ByteBuffer details(int index) {
    return ByteBuffer.wrap(pages[index], offsets[index], lengths[index]);
  }
}
