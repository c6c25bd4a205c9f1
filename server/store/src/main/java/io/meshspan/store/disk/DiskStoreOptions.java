package io.meshspan.store.disk;

import static java.util.Objects.requireNonNull;

/**
 * The options of a store on disk.
 *
 * @param spansPerTrace further spans of a trace are rejected
 * @param memTableSpans the number of spans at which a memtable is flushed; memory and log hold up
 *     to twice as many
 * @param memTableBytes the estimated heap usage at which it is flushed; at most {@link
 *     #MAX_MEMTABLE_BYTES}
 */
public record DiskStoreOptions(
    int spansPerTrace,
    Durability durability,
    Retention retention,
    int memTableSpans,
    long memTableBytes) {
  /** A segment is mapped as one buffer, which limits the size of a memtable. */
  public static final long MAX_MEMTABLE_BYTES = 1L << 30;

  public DiskStoreOptions {
    requireNonNull(durability, "durability");
    requireNonNull(retention, "retention");
    if (spansPerTrace < 1 || memTableSpans < 1 || memTableBytes < 1) {
      throw new IllegalArgumentException("the limits of a store must be above zero");
    }
    if (memTableBytes > MAX_MEMTABLE_BYTES) {
      throw new IllegalArgumentException(
          "a memtable has at most " + MAX_MEMTABLE_BYTES + " bytes, not " + memTableBytes);
    }
  }

  /** Syncs every batch; memtables of 65,536 spans or a sixteenth of the JVM's maximum heap. */
  public static DiskStoreOptions standard() {
    long memTableBytes = Math.min(Runtime.getRuntime().maxMemory() / 16, MAX_MEMTABLE_BYTES);
    return new DiskStoreOptions(
        100_000, new Durability.Sync(), Retention.standard(), 1 << 16, memTableBytes);
  }

  public DiskStoreOptions with(Durability other) {
    return new DiskStoreOptions(spansPerTrace, other, retention, memTableSpans, memTableBytes);
  }

  public DiskStoreOptions with(Retention other) {
    return new DiskStoreOptions(spansPerTrace, durability, other, memTableSpans, memTableBytes);
  }

  public DiskStoreOptions spansPerTrace(int max) {
    return new DiskStoreOptions(max, durability, retention, memTableSpans, memTableBytes);
  }

  public DiskStoreOptions memTableSpans(int spans) {
    return new DiskStoreOptions(spansPerTrace, durability, retention, spans, memTableBytes);
  }
}
