package io.meshspan.store.disk;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.Status;

/**
 * Bloom filters of one trace: 256 bits for its string attributes, and 64 each for its resources,
 * span names and statuses. One writer; bits are never cleared.
 */
final class TraceBloomFilter {
  private long first;
  private long second;
  private long third;
  private long fourth;
  private long resources;
  private long names;
  private long statuses;

  /** The bit of a resource or a span name. */
  static long bitOf(Object value) {
    return 1L << ((value.hashCode() * 0x9E3779B9) >>> 26);
  }

  @SuppressWarnings("EnumOrdinal") // never stored
  static long statusBit(Status.Code status) {
    return 1L << status.ordinal();
  }

  /** Adds a span's resource, name and status. */
  void addFields(Span span) {
    resources |= bitOf(span.resource());
    names |= bitOf(span.name());
    statuses |= statusBit(span.status().code());
  }

  long resources() {
    return resources;
  }

  long names() {
    return names;
  }

  long statuses() {
    return statuses;
  }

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
