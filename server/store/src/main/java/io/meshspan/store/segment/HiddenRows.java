package io.meshspan.store.segment;

import java.util.Arrays;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The rows of a segment that a newer version in another source supersedes. Not persisted.
 * Thread-safe.
 */
final class HiddenRows {
  /** Row indexes within a block, by trace part number. */
  private final NavigableMap<Integer, int[]> byPart = new ConcurrentSkipListMap<>();

  private volatile long count;
  private volatile long version;

  synchronized void set(int part, int[] rows) {
    int[] before = rows.length == 0 ? byPart.remove(part) : byPart.put(part, rows);
    count += rows.length - (before == null ? 0 : before.length);
    version++;
  }

  long count() {
    return count;
  }

  /** Increases with every change. */
  long version() {
    return version;
  }

  Set<Integer> parts() {
    return byPart.keySet();
  }

  BitSet of(Block block) {
    BitSet hidden = new BitSet();
    if (count == 0) {
      return hidden;
    }
    for (int[] rows :
        byPart.subMap(block.firstTrace(), block.firstTrace() + block.traces()).values()) {
      Arrays.stream(rows).forEach(hidden::set);
    }
    return hidden;
  }
}
