package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A bit stream of numbers with varying widths, lowest bit first. */
final class BitPackedArray {
  private long[] words;
  private long bits;

  BitPackedArray() {
    this(new long[16], 0);
  }

  private BitPackedArray(long[] words, long bits) {
    this.words = words;
    this.bits = bits;
  }

  void add(long value, int width) {
    if (width == 0) {
      return;
    }
    int word = (int) (bits >>> 6);
    int skip = (int) bits & 63;
    if (word + 2 > words.length) {
      words = Arrays.copyOf(words, words.length * 2);
    }
    long masked = width == 64 ? value : value & ((1L << width) - 1);
    words[word] |= masked << skip;
    if (skip + width > 64) {
      words[word + 1] |= masked >>> (64 - skip);
    }
    bits += width;
  }

  void writeTo(ByteWriter out) {
    int length = (int) ((bits + 7) >>> 3);
    out.varint(length);
    for (int i = 0; i < length; i++) {
      out.int8((int) (words[i >>> 3] >>> ((i & 7) << 3)));
    }
  }

  static BitPackedArray read(ByteReader in) {
    byte[] bytes = in.raw(in.varint());
    long[] words = new long[bytes.length / 8 + 2];
    ByteBuffer.wrap(bytes)
        .order(ByteOrder.LITTLE_ENDIAN)
        .asLongBuffer()
        .get(words, 0, bytes.length / 8);
    for (int i = bytes.length & ~7; i < bytes.length; i++) {
      words[i >>> 3] |= (bytes[i] & 0xFFL) << ((i & 7) << 3);
    }
    return new BitPackedArray(words, 0);
  }

  /**
   * Reads the next number. Branch-free, because the widths are unpredictable.
   *
   * @param width 0 to 63
   */
  long next(int width) {
    int word = (int) (bits >>> 6);
    int skip = (int) bits & 63;
    bits += width;
    return (words[word] >>> skip | words[word + 1] << 1 << (63 - skip)) & ((1L << width) - 1);
  }
}
