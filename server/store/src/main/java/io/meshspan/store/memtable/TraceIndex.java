package io.meshspan.store.memtable;

import io.meshspan.store.model.TraceId;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Numbers traces from 0, and knows the last row of each. A hash table with open addressing.
 * Thread-safe.
 */
final class TraceIndex {
  /** Random, so that a sender cannot choose ids that collide. */
  private final long factor = ThreadLocalRandom.current().nextLong() | 1;

  private int[] slots = new int[256]; // a trace's number plus one
  private long[] ids = new long[256]; // both halves of each
  private int[] lastRows = new int[128];
  private int[] rowCounts = new int[128];
  private int size;

  synchronized int size() {
    return size;
  }

  /** Returns a trace's number, or -1. */
  synchronized int find(TraceId id) {
    return slots[slotOf(id.high(), id.low())] - 1;
  }

  /** Adds a row to a trace, which gets the next number if it is new. */
  synchronized void add(TraceId id, int row) {
    if (size == lastRows.length) {
      grow();
    }
    int slot = slotOf(id.high(), id.low());
    if (slots[slot] == 0) {
      ids[2 * size] = id.high();
      ids[2 * size + 1] = id.low();
      slots[slot] = ++size;
    }
    lastRows[slots[slot] - 1] = row;
    rowCounts[slots[slot] - 1]++;
  }

  synchronized TraceId id(int trace) {
    return new TraceId(ids[2 * trace], ids[2 * trace + 1]);
  }

  /** Returns -1 for the trace -1. */
  synchronized int lastRow(int trace) {
    return trace < 0 ? -1 : lastRows[trace];
  }

  synchronized int rowCount(int trace) {
    return trace < 0 ? 0 : rowCounts[trace];
  }

  /** If memory runs out, the table stays usable. */
  private void grow() {
    int[] larger = new int[4 * size];
    ids = Arrays.copyOf(ids, 4 * size);
    rowCounts = Arrays.copyOf(rowCounts, 2 * size);
    lastRows = Arrays.copyOf(lastRows, 2 * size);
    slots = larger;
    for (int trace = 0; trace < size; trace++) {
      slots[slotOf(ids[2 * trace], ids[2 * trace + 1])] = trace + 1;
    }
  }

  private int slotOf(long high, long low) {
    long hash = (high * factor + low) * factor;
    int slot = (int) (((hash ^ hash >>> 32) * factor) >>> 32) & (slots.length - 1);
    while (slots[slot] != 0
        && (ids[2 * slots[slot] - 2] != high || ids[2 * slots[slot] - 1] != low)) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }
}
