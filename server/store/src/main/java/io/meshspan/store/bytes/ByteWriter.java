package io.meshspan.store.bytes;

import java.util.Arrays;

/** A growable byte buffer with integer encodings. Not thread-safe. */
public class ByteWriter {
  private byte[] bytes;
  private int size;

  public ByteWriter() {
    this(256);
  }

  public ByteWriter(int capacity) {
    this.bytes = new byte[capacity];
  }

  public final byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  public final void copyTo(byte[] to, int offset) {
    System.arraycopy(bytes, 0, to, offset, size);
  }

  public final int size() {
    return size;
  }

  public final void clear() {
    size = 0;
  }

  /** The lowest eight bits. */
  public final void int8(int value) {
    ensureCapacity(1);
    bytes[size++] = (byte) value;
  }

  /** Big-endian. */
  public final void int32(int value) {
    ensureCapacity(4);
    for (int shift = 24; shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (value >>> shift);
    }
  }

  /** Big-endian. */
  public final void int64(long value) {
    ensureCapacity(8);
    for (int shift = 56; shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (value >>> shift);
    }
  }

  /** Seven bits a byte, lowest first; the highest bit is set on all bytes but the last. */
  public final void varint(long value) {
    ensureCapacity(10);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  /** A {@link #varint} that is short for small negative numbers too. */
  public final void zigzag(long value) {
    varint((value << 1) ^ (value >> 63));
  }

  public final void raw(byte[] from, int start, int length) {
    ensureCapacity(length);
    System.arraycopy(from, start, bytes, size, length);
    size += length;
  }

  /** The lowest eight bits of each character from {@code start} on. */
  @SuppressWarnings("deprecation") // the only copy without a temporary array
  public final void lowBytes(String text, int start) {
    ensureCapacity(text.length() - start);
    text.getBytes(start, text.length(), bytes, size);
    size += text.length() - start;
  }

  public final void raw(ByteWriter other) {
    raw(other.bytes, 0, other.size);
  }

  /**
   * Bit-packs the lowest {@code width} bits of each value, lowest bit first, and pads the last byte
   * with zeros.
   *
   * @param width 0 to 64 bits
   */
  public final void packed(long[] values, int count, int width) {
    ensureCapacity(Math.toIntExact(((long) count * width + 7) >>> 3));
    long mask = width == 64 ? -1L : (1L << width) - 1;
    long pending = 0;
    int bits = 0;
    for (int i = 0; i < count; i++) {
      long value = values[i] & mask;
      pending |= value << bits;
      bits += width;
      if (bits >= 64) {
        for (int shift = 0; shift < 64; shift += 8) {
          bytes[size++] = (byte) (pending >>> shift);
        }
        bits -= 64;
        pending = bits == 0 ? 0 : value >>> (width - bits);
      }
    }
    for (; bits > 0; bits -= 8) {
      bytes[size++] = (byte) pending;
      pending >>>= 8;
    }
  }

  private void ensureCapacity(int more) {
    int needed = Math.addExact(size, more);
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, (int) Math.max(needed, Math.min(bytes.length * 2L, 1 << 30)));
    }
  }
}
