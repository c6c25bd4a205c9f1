package io.meshspan.store.disk;

/**
 * A Bloom filter of 256 bits for the string attributes of one trace. One writer; bits are never
 * cleared.
 */
final class TraceBloomFilter {
  private long first;
  private long second;
  private long third;
  private long fourth;

  /** The hash of a key with a value. Strings cache their own hashes, and most are shared. */
  static long hash(String key, String text) {
    return ((long) key.hashCode() << 32 ^ text.hashCode()) * 0x9E3779B97F4A7C15L;
  }

  void add(long hash) {
    switch (word(hash)) {
      case 0 -> first |= bits(hash);
      case 1 -> second |= bits(hash);
      case 2 -> third |= bits(hash);
      default -> fourth |= bits(hash);
    }
  }

  boolean mayContain(long hash) {
    long word =
        switch (word(hash)) {
          case 0 -> first;
          case 1 -> second;
          case 2 -> third;
          default -> fourth;
        };
    return (word & bits(hash)) == bits(hash);
  }

  private static int word(long hash) {
    return (int) (hash >>> 62);
  }

  private static long bits(long hash) {
    return 1L << (hash >>> 56) | 1L << (hash >>> 50) | 1L << (hash >>> 44);
  }
}
