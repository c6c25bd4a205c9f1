package io.meshspan.bench.spans;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;

/** Measures the heap of this process. */
public final class Heap {
  private Heap() {}

  /** Returns the used bytes after garbage collections. */
  public static long usedBytes() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    // One collection may make more objects collectable. And the serial collector counts some dead
    // objects as used, until every fourth collection compacts the whole heap.
    for (int i = 0; i < 6; i++) {
      memory.gc();
    }
    return memory.getHeapMemoryUsage().getUsed();
  }
}
