package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteWriter;
import java.nio.ByteBuffer;

/**
 * A blocked Bloom filter of the trace ids that a segment has or links to, with about 2 % false
 * positives. Each new trace is looked up in all segments, so the bits of an id are in one word: a
 * miss costs one memory access.
 *
 * <p>Source: F. Putze, P. Sanders, J. Singler, Cache-, hash- and space-efficient Bloom filters,
 * 2007.
 */
final class TraceIdBloomFilter {
  static final int IDS_PER_WORD = 6;
  private static final int BITS_PER_ID = 5;

  private final ByteBuffer words;
  private final int size;

  /**
   * Reads a filter.
   *
   * @param words empty for a segment without a filter, which may contain any id
   */
  TraceIdBloomFilter(ByteBuffer words) {
    this.words = words;
    this.size = words.limit() / Long.BYTES;
  }

  /** Whether the segment may have an id with this {@link TracePartIndex#hash}. */
  boolean mayContain(long hash) {
    long bits = bits(hash);
    return size == 0 || (words.getLong(word(hash, size) * Long.BYTES) & bits) == bits;
  }

  /** Writes the filter of these ids, each as its high and its low half. */
  static void write(LongList ids, ByteWriter out) {
    long[] words = new long[ids.size() / 2 / IDS_PER_WORD + 1];
    for (int i = 0; i < ids.size(); i += 2) {
      long hash = TracePartIndex.hash(ids.get(i), ids.get(i + 1));
      words[word(hash, words.length)] |= bits(hash);
    }
    for (long word : words) {
      out.int64(word);
    }
  }

  static int word(long hash, int size) {
    return (int) (((hash >>> 32) * size) >>> 32);
  }

  static long bits(long hash) {
    long bits = 0;
    for (int i = 0; i < BITS_PER_ID; i++) {
      bits |= 1L << (hash >>> (2 + 6 * i));
    }
    return bits;
  }
}
