package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.TraceId;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Numbers the trace parts of a new segment and encodes its {@link TracePartIndex}. */
final class TracePartIndexWriter {
  private static final int NONE = -1;

  private final LongList ids = new LongList();

  // Open addressing: the first part of each trace.
  private int[] slots = filled(64);

  private static int[] filled(int length) {
    int[] slots = new int[length];
    Arrays.fill(slots, NONE);
    return slots;
  }

  int size() {
    return ids.size() / 2;
  }

  /** Gives the next number to a part of this trace. */
  void add(TraceId trace) {
    int part = size();
    if (part == TracePartIndex.MAX_PARTS) {
      throw new IllegalStateException(
          "a segment has at most " + TracePartIndex.MAX_PARTS + " parts of traces");
    }
    if (part * 2 >= slots.length) {
      grow();
    }
    ids.add(trace.high());
    ids.add(trace.low());

    int slot = slotOf(trace.high(), trace.low());
    if (slots[slot] == NONE) {
      slots[slot] = part;
    }
  }

  private void grow() {
    int[] before = slots;
    slots = filled(before.length * 2);
    for (int part : before) {
      if (part != NONE) {
        slots[slotOf(ids.get(2 * part), ids.get(2 * part + 1))] = part;
      }
    }
  }

  private int slotOf(long high, long low) {
    int slot = (int) (TracePartIndex.hash(high, low) >>> 32) & (slots.length - 1);
    while (slots[slot] != NONE
        && (ids.get(2 * slots[slot]) != high || ids.get(2 * slots[slot] + 1) != low)) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  /** The number of the first part of a trace; negative if there is none. */
  int firstOf(TraceId trace) {
    return slots[slotOf(trace.high(), trace.low())];
  }

  byte[] ids() {
    // Without copies: for a merge of small traces, this is the largest array on the heap.
    ByteBuffer out = ByteBuffer.allocate(ids.size() * Long.BYTES);
    for (int i = 0; i < ids.size(); i++) {
      out.putLong(ids.get(i));
    }
    return out.array();
  }

  /**
   * Encodes the part numbers, sorted by hash and bit-packed, followed by the Bloom filter of their
   * trace ids.
   */
  byte[] order() {
    long[] sorted = new long[size()];
    for (int part = 0; part < sorted.length; part++) {
      long hash = TracePartIndex.hash(ids.get(2 * part), ids.get(2 * part + 1));
      sorted[part] = hash >>> (64 - TracePartIndex.HASH_BITS) << 24 | part;
    }
    Arrays.sort(sorted);
    int width = IntegerColumn.width(Math.max(0, sorted.length - 1));
    ByteWriter out = new ByteWriter();
    out.int8(width);
    out.packed(sorted, sorted.length, width);
    out.raw(new byte[TracePartIndex.PADDING_BYTES], 0, TracePartIndex.PADDING_BYTES);
    TraceIdBloomFilter.write(ids, out);
    return out.toBytes();
  }
}
