package io.meshspan.instrumentation.zookeeper;

/** A zxid is the leader's epoch in its upper half, and a counter within the epoch in the lower. */
final class Zxids {
  private Zxids() {}

  static long epoch(long zxid) {
    return zxid >>> Integer.SIZE;
  }

  static long counter(long zxid) {
    return zxid & 0xffff_ffffL;
  }

  /** Returns how many entries of an epoch are in a log that ends with {@code zxid}. */
  static long indexIn(long epoch, long zxid) {
    return epoch(zxid) == epoch ? counter(zxid) : 0;
  }
}
