package io.meshspan.store.bytes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;

/** Reads the encodings of {@link ByteWriter}. Malformed input causes a runtime exception. */
public class ByteReader {
  private final ByteBuffer bytes;

  /** Reads up to the buffer's limit and leaves the buffer unchanged. */
  public ByteReader(ByteBuffer from) {
    this.bytes = from.slice();
  }

  public final boolean atEnd() {
    return !bytes.hasRemaining();
  }

  public final int position() {
    return bytes.position();
  }

  /** Reads a signed byte. */
  public final int int8() {
    return bytes.get();
  }

  public final int int32() {
    return bytes.getInt();
  }

  public final long int64() {
    return bytes.getLong();
  }

  public final long varint() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      byte next = bytes.get();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IllegalArgumentException("a varint has more than 64 bits");
  }

  public final long zigzag() {
    long value = varint();
    return (value >>> 1) ^ -(value & 1);
  }

  /** Reads an element count, and checks it against the remaining bytes at one byte per element. */
  public final int count() {
    return bounded(varint());
  }

  /** Reads a varint and checks that it is between 0 and {@code max}. */
  public final int upTo(long max) {
    long value = varint();
    if (value < 0 || value > Math.min(max, Integer.MAX_VALUE)) {
      throw new IllegalArgumentException("a count is " + value + ", not 0 to " + max);
    }
    return (int) value;
  }

  public final byte[] raw(long length) {
    byte[] read = new byte[bounded(length)];
    bytes.get(read);
    return read;
  }

  /** Reads one character from each byte. The buffer must have an array. */
  protected final String latin1(long length) {
    int from = bytes.position();
    bytes.position(from + bounded(length));
    return new String(bytes.array(), bytes.arrayOffset() + from, (int) length, ISO_8859_1);
  }

  /** Returns the next bytes without copying them. */
  public final ByteBuffer view(long length) {
    int bound = bounded(length);
    ByteBuffer view = bytes.slice(bytes.position(), bound);
    bytes.position(bytes.position() + bound);
    return view;
  }

  /**
   * Reads values that {@link ByteWriter#packed} wrote.
   *
   * @param width 0 to 64 bits
   */
  public final void packed(long[] into, int count, int width) {
    if (width < 0 || width > 64) {
      throw new IllegalArgumentException("a width of " + width + " bits");
    }
    int length = bounded(((long) count * width + 7) >>> 3);
    int start = bytes.position();
    long mask = width == 64 ? -1L : (1L << width) - 1;
    // Reads eight bytes at once, except near the end.
    int lastFull = start + length - 8;
    long bit = 0;
    for (int i = 0; i < count; i++) {
      int at = start + (int) (bit >>> 3);
      int skip = (int) bit & 7;
      long value;
      if (at <= lastFull) {
        value = Long.reverseBytes(bytes.getLong(at)) >>> skip;
        if (skip + width > 64) {
          value |= (bytes.get(at + 8) & 0xFFL) << (64 - skip);
        }
      } else {
        value = tail(at, start + length, skip, width);
      }
      into[i] = value & mask;
      bit += width;
    }
    bytes.position(start + length);
  }

  private long tail(int from, int end, int skip, int width) {
    long value = 0;
    int shift = -skip;
    for (int at = from; at < end && shift < width; at++, shift += 8) {
      long next = bytes.get(at) & 0xFFL;
      value |= shift < 0 ? next >>> -shift : next << shift;
    }
    return value;
  }

  /** Checks that a length is neither negative nor beyond the end. */
  protected final int bounded(long length) {
    if (length < 0 || length > bytes.remaining()) {
      throw new IllegalArgumentException("a length exceeds the remaining bytes");
    }
    return (int) length;
  }
}
