package io.meshspan.store.segment;

/** A dictionary encoder for longs: numbers them from 0, in order of first use. Not thread-safe. */
final class LongDictionary {
  // Open addressing. A slot has the number of its key plus one, or 0 if it is free.
  private long[] keys = new long[256];
  private int[] slots = new int[256];
  private int size;

  /** The number of a key; {@link #size} for a new one. */
  int of(long key) {
    int slot = slotOf(key);
    if (slots[slot] != 0) {
      return slots[slot] - 1;
    }
    keys[slot] = key;
    slots[slot] = ++size;
    if (size * 2 > slots.length) {
      grow();
    }
    return size - 1;
  }

  /** The number of a pair. */
  int of(int first, int second) {
    return of((long) first << 32 | Integer.toUnsignedLong(second));
  }

  int size() {
    return size;
  }

  private int slotOf(long key) {
    int mask = slots.length - 1;
    int slot = (int) ((key * 0x9E3779B97F4A7C15L) >>> Long.numberOfLeadingZeros(mask));
    while (slots[slot] != 0 && keys[slot] != key) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    long[] oldKeys = keys;
    int[] oldSlots = slots;
    keys = new long[oldKeys.length * 2];
    slots = new int[keys.length];
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldSlots[i] != 0) {
        int slot = slotOf(oldKeys[i]);
        keys[slot] = oldKeys[i];
        slots[slot] = oldSlots[i];
      }
    }
  }
}
