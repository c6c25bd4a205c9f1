package io.meshspan.store.segment;

/**
 * References from links to spans of the same segment. Most links point to a trace that began
 * shortly before, so a trace is referenced relative to the link's block. If it begins in that
 * block, the span is referenced too, by its row in the trace, from 1.
 */
final class LinkTarget {
  static final long FOREIGN = 0;

  /** The target's span id is stored instead. */
  static final long ELSEWHERE = 0;

  /** More than the traces of a block, so that no reference is 0. */
  private static final long ABOVE = 1 << 12;

  private LinkTarget() {}

  static long reference(int firstTraceOfBlock, int part) {
    return firstTraceOfBlock - part + ABOVE;
  }

  /** The index of the trace in the link's block; negative for an earlier block. */
  static long traceOfBlock(long reference) {
    return ABOVE - reference;
  }

  static int part(int firstTraceOfBlock, long reference) {
    return Math.toIntExact(firstTraceOfBlock + ABOVE - reference);
  }
}
