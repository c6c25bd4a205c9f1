package io.meshspan.backend.receive.ingest;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;

/**
 * Tells whether the heap has room for more spans. Limits in bytes cannot: decoding multiplies a
 * message's size by up to 20, and the diagnosis holds spans too. Thread-safe.
 */
public final class HeapGuard {
  /** The rest is for flushes and merges. */
  private static final double MAX_USAGE = 0.85;

  /** Forced collections take at most a tenth of the time. */
  private static final int PAUSES_BETWEEN_COLLECTIONS = 9;

  // Only old generations support a threshold.
  private final List<MemoryPoolMXBean> oldGeneration =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
          .toList();
  private long nextCollection = System.nanoTime();

  /** Whether these bytes fit. Forces a GC before it refuses, within its limit for those. */
  public boolean hasRoom(long bytes) {
    return fits(bytes) || fitsAfterCollection(bytes);
  }

  private boolean fits(long bytes) {
    Runtime jvm = Runtime.getRuntime();
    // The young generation fills with garbage all the time, so the old one must be full too.
    return jvm.totalMemory() - jvm.freeMemory() + bytes < MAX_USAGE * jvm.maxMemory()
        || oldGeneration.stream()
            .map(MemoryPoolMXBean::getUsage)
            .anyMatch(old -> old.getUsed() + bytes < MAX_USAGE * old.getMax());
  }

  private synchronized boolean fitsAfterCollection(long bytes) {
    long start = System.nanoTime();
    if (start - nextCollection >= 0 && !fits(bytes)) {
      System.gc();
      long end = System.nanoTime();
      nextCollection = end + PAUSES_BETWEEN_COLLECTIONS * (end - start);
    }
    return fits(bytes);
  }
}
