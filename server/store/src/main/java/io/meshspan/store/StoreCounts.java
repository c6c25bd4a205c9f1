package io.meshspan.store;

/**
 * The number of spans and traces in a store.
 *
 * @param spansDropped the number of spans evicted or expired since the store was opened
 */
public record StoreCounts(long spans, long traces, long spansDropped) {}
