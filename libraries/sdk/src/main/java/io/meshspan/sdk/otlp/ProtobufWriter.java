package io.meshspan.sdk.otlp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Writes protobuf's wire format in one forward pass: space for a length of one byte is reserved at
 * the start of a message, which is moved if it turns out to be longer. Default values are omitted,
 * as in proto3, except by the {@code present} methods. Not thread-safe.
 */
final class ProtobufWriter {
  static final int VARINT = 0;
  static final int FIXED64 = 1;
  static final int BYTES = 2;
  static final int FIXED32 = 5;

  private static final int REPEATED = 1 << 8;
  private static final int SHORT = 0x7F;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final String[] repeated = new String[REPEATED];
  private final EncodedKey[] repeatedBytes = new EncodedKey[REPEATED];
  private byte[] bytes;
  private int length;

  /** Creates a writer with an initial capacity in bytes. */
  ProtobufWriter(int expected) {
    bytes = new byte[expected];
  }

  void uint32(int field, int value) {
    if (value != 0) {
      present(field, value & 0xFFFF_FFFFL);
    }
  }

  void fixed64(int field, long value) {
    if (value != 0) {
      presentFixed64(field, value);
    }
  }

  private void presentFixed64(int field, long value) {
    ensure(1 + Long.BYTES);
    bytes[length] = shortTag(field, FIXED64);
    LONG.set(bytes, length + 1, value);
    length += 1 + Long.BYTES;
  }

  void fixed32(int field, int value) {
    if (value != 0) {
      tag(field, FIXED32);
      ensure(Integer.BYTES);
      INT.set(bytes, length, value);
      length += Integer.BYTES;
    }
  }

  void text(int field, String value) {
    if (!value.isEmpty()) {
      presentText(field, value);
    }
  }

  /** Like {@link #text}, for a string instance that is written often, such as a name. */
  void repeatedText(int field, String value) {
    if (!value.isEmpty()) {
      encoded(value).writeText(field, this);
    }
  }

  /** Caches the encoding of recent strings by hash code. */
  @SuppressWarnings("ReferenceEquality") // comparing content would cost more than encoding
  EncodedKey encoded(String value) {
    int at = value.hashCode() & (REPEATED - 1);
    if (repeated[at] != value) {
      repeated[at] = value;
      repeatedBytes[at] = EncodedKey.of(value);
    }
    return repeatedBytes[at];
  }

  /**
   * Writes a message of a string (1) and a message (2) with one number: an attribute. Returns
   * false, and writes nothing, if a length does not fit into one byte.
   */
  boolean shortEntry(int field, EncodedKey key, int member, long number) {
    int size = sizeOfVarint(number);
    int at = beginShortEntry(field, key, 1 + size);
    if (at < 0) {
      return false;
    }
    byte[] to = bytes;
    to[at++] = shortTag(member, VARINT);
    long rest = number;
    for (int i = 1; i < size; i++) {
      to[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    to[at++] = (byte) rest;
    length = at;
    return true;
  }

  /** Like the above, for an ASCII string. */
  boolean shortEntry(int field, EncodedKey key, int member, String text) {
    int size = text.length();
    int at = size > SHORT ? -1 : beginShortEntry(field, key, 2 + size);
    if (at < 0) {
      return false;
    }
    byte[] to = bytes;
    to[at++] = shortTag(member, BYTES);
    to[at++] = (byte) size;
    int all = 0;
    for (int i = 0; i < size; i++) {
      char each = text.charAt(i);
      all |= each;
      to[at + i] = (byte) each;
    }
    if (all > SHORT) {
      return false;
    }
    length = at + size;
    return true;
  }

  /**
   * Returns the position of the value, with sufficient capacity; -1 if a length needs more than a
   * byte.
   */
  private int beginShortEntry(int field, EncodedKey key, int inner) {
    int size = key.length() + 1 + inner;
    if (size > SHORT) {
      return -1;
    }
    ensure(2 + size + Long.BYTES);
    byte[] to = bytes;
    int at = length;
    to[at] = shortTag(field, BYTES);
    to[at + 1] = (byte) size;
    at += 2;
    copy(key.prefix, 0, key.length(), to, at);
    at += key.length();
    to[at] = (byte) inner;
    return at + 1;
  }

  /** Writes a oneof member, even if it is zero. */
  void present(int field, long value) {
    tag(field, VARINT);
    varint(value);
  }

  void presentDouble(int field, double value) {
    presentFixed64(field, Double.doubleToRawLongBits(value));
  }

  /** Writes a string, even if it is empty. Unpaired surrogates become question marks. */
  void presentText(int field, String value) {
    if (value.length() > SHORT || !shortAscii(field, value)) {
      presentBytes(field, value.getBytes(UTF_8));
    }
  }

  /** Fast path for short ASCII strings, without allocation. Writes nothing for others. */
  private boolean shortAscii(int field, String value) {
    int before = length;
    tag(field, BYTES);
    ensure(1 + SHORT);
    bytes[length++] = (byte) value.length();
    for (int i = 0; i < value.length(); i++) {
      char each = value.charAt(i);
      if (each > SHORT) {
        length = before;
        return false;
      }
      bytes[length++] = (byte) each;
    }
    return true;
  }

  void presentBytes(int field, byte[] value) {
    tag(field, BYTES);
    varint(value.length);
    ensure(value.length);
    System.arraycopy(value, 0, bytes, length, value.length);
    length += value.length;
  }

  /** Writes a part of an array that is padded with at least a long's bytes. */
  void presentPaddedBytes(int field, byte[] source, int from, int size) {
    tag(field, BYTES);
    varint(size);
    ensure(size + Long.BYTES);
    copy(source, from, size, bytes, length);
    length += size;
  }

  /**
   * Copies whole longs, up to seven bytes too many: faster than {@code arraycopy} for short keys.
   */
  private static void copy(byte[] source, int from, int size, byte[] to, int at) {
    for (int i = 0; i < size; i += Long.BYTES) {
      LONG.set(to, at + i, (long) LONG.get(source, from + i));
    }
  }

  /** Writes a span ID: eight bytes in big-endian order. */
  void presentId(int field, long id) {
    ensure(2 + Long.BYTES);
    bytes[length] = shortTag(field, BYTES);
    bytes[length + 1] = Long.BYTES;
    LONG.set(bytes, length + 2, Long.reverseBytes(id));
    length += 2 + Long.BYTES;
  }

  /** Writes a trace ID: sixteen bytes. */
  void presentId(int field, long high, long low) {
    ensure(2 + 2 * Long.BYTES);
    bytes[length] = shortTag(field, BYTES);
    bytes[length + 1] = 2 * Long.BYTES;
    LONG.set(bytes, length + 2, Long.reverseBytes(high));
    LONG.set(bytes, length + 2 + Long.BYTES, Long.reverseBytes(low));
    length += 2 + 2 * Long.BYTES;
  }

  void emptyMessage(int field) {
    ensure(2);
    bytes[length] = shortTag(field, BYTES);
    bytes[length + 1] = 0;
    length += 2;
  }

  /** Begins an embedded message; pass the result to {@link #end(int)}. */
  int begin(int field) {
    return begin(field, 1);
  }

  /**
   * Begins an embedded message whose length field has an expected size; {@code end} takes it, too.
   */
  int begin(int field, int bytesOfLength) {
    tag(field, BYTES);
    ensure(bytesOfLength);
    length += bytesOfLength;
    return length;
  }

  void end(int begin) {
    end(begin, 1);
  }

  void end(int begin, int bytesOfLength) {
    int size = length - begin;
    int more = sizeOfVarint(size) - bytesOfLength;
    if (more != 0) {
      ensure(Math.max(0, more));
      System.arraycopy(bytes, begin, bytes, begin + more, size);
    }
    int after = length + more;
    length = begin - bytesOfLength;
    varint(size);
    length = after;
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  void writeTo(OutputStream to) throws IOException {
    to.write(bytes, 0, length);
  }

  int length() {
    return length;
  }

  int capacity() {
    return bytes.length;
  }

  /** Prepares for another message. Cached strings are kept. */
  void clear() {
    length = 0;
  }

  private static int sizeOfVarint(long value) {
    return (640 - 9 * Long.numberOfLeadingZeros(value | 1)) >>> 6; // one byte per 7 bits
  }

  /** The tag of a field below 16: one byte. */
  private static byte shortTag(int field, int type) {
    return (byte) (field << 3 | type);
  }

  private void tag(int field, int type) {
    varint((long) field << 3 | type);
  }

  private void varint(long value) {
    ensure(10);
    if ((value & ~SHORT) == 0) {
      bytes[length++] = (byte) value;
    } else {
      longVarint(value);
    }
  }

  /** Separate from the fast path, which must stay small enough to be inlined. */
  private void longVarint(long value) {
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
  }

  private void ensure(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(length, more)));
    }
  }
}
