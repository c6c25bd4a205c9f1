package io.meshspan.instrumentation.common.server;

/**
 * An entry of a consensus log, or a batch of them, with the values that are the same on every
 * replica.
 *
 * @param index the index of the last entry; increases within a term
 * @param timestampMillis the time that the leader wrote into it
 */
public record LogEntry(long term, long index, long count, long timestampMillis) {
  String key(RaftGroupDescriptor group) {
    return group.id() + "/" + term + "/" + index + "/" + timestampMillis;
  }
}
