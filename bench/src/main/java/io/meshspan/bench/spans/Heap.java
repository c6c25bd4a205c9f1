package io.meshspan.bench.spans;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;

/** Measures the heap of this process. */
public final class Heap {
  private Heap() {}

  /** Returns the used bytes after garbage collections. */
  public static long usedBytes() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    for (int i = 0; i < 3; i++) { // one collection may make more objects collectable
      memory.gc();
    }
    return memory.getHeapMemoryUsage().getUsed();
  }
}
