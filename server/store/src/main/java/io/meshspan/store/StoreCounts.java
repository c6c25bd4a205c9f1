package io.meshspan.store;

/**
 * The content of a store.
 *
 * @param spansDropped to make room, since the store was opened
 */
public record StoreCounts(long spans, long traces, long spansDropped) {}
