package io.meshspan.instrumentation.common.server;

/**
 * An entry of a consensus log, or a batch of them, as every replica sees it.
 *
 * @param index of the last entry; grows within a term
 * @param timestampMillis the time that the leader wrote into it
 */
public record LogEntry(long term, long index, long count, long timestampMillis) {
  String key(RaftGroup group) {
    return group.id() + "/" + term + "/" + index + "/" + timestampMillis;
  }
}
