package io.meshspan.store;

/**
 * The number of spans, traces and log records in a store.
 *
 * @param spansDropped the number of spans evicted or expired since the store was opened
 * @param recordsDropped the same for log records
 */
public record StoreCounts(
    long spans, long traces, long spansDropped, long records, long recordsDropped) {
  public StoreCounts(long spans, long traces, long spansDropped) {
    this(spans, traces, spansDropped, 0, 0);
  }
}
