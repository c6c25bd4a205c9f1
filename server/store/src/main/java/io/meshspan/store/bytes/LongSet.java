package io.meshspan.store.bytes;

import java.util.Arrays;

/** A hash set of primitive longs, with open addressing. Not thread-safe. */
public final class LongSet {
  private long[] slots = new long[8]; // 0 is an empty slot
  private boolean hasZero;
  private int size;

  public int size() {
    return size;
  }

  public boolean contains(long value) {
    return value == 0 ? hasZero : slots[slotOf(value)] == value;
  }

  /** Returns whether the value is new. */
  public boolean add(long value) {
    if (contains(value)) {
      return false;
    }
    if (value == 0) {
      hasZero = true;
    } else {
      // Grows first: if memory runs out, the set must be unchanged.
      if ((size + 1) * 2 > slots.length) {
        grow();
      }
      slots[slotOf(value)] = value;
    }
    size++;
    return true;
  }

  private void grow() {
    long[] before = slots;
    slots = new long[before.length * 2];
    for (long each : before) {
      if (each != 0) {
        slots[slotOf(each)] = each;
      }
    }
  }

  private int slotOf(long value) {
    int slot = (int) ((value * 0x9E3779B97F4A7C15L) >>> 32) & (slots.length - 1);
    while (slots[slot] != 0 && slots[slot] != value) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  /** All values, ascending. */
  public long[] sorted() {
    long[] all = new long[size];
    int next = hasZero ? 1 : 0;
    for (long each : slots) {
      if (each != 0) {
        all[next++] = each;
      }
    }
    Arrays.sort(all);
    return all;
  }
}
