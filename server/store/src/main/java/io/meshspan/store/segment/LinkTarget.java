package io.meshspan.store.segment;

/**
 * Encodes link targets within a segment. Most links point to a trace that began shortly before, so
 * the target trace is stored relative to the link's block. If that trace begins in the same block,
 * the target span is stored as its row in the trace, from 1.
 */
final class LinkTarget {
  static final long FOREIGN = 0;

  /** In place of a row: the target's span id is stored instead. */
  static final long ELSEWHERE = 0;

  /** Exceeds the number of traces in a block, so that no reference is 0. */
  private static final long BIAS = 1 << 12;

  private LinkTarget() {}

  static long reference(int firstTraceOfBlock, int part) {
    return firstTraceOfBlock - part + BIAS;
  }

  /** The index of the trace in the link's block; negative for an earlier block. */
  static long traceOfBlock(long reference) {
    return BIAS - reference;
  }

  static int part(int firstTraceOfBlock, long reference) {
    return Math.toIntExact(firstTraceOfBlock + BIAS - reference);
  }
}
