package io.meshspan.store.clickhouse;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Reads the rows of a {@link Sql#select} in ClickHouse's format RowBinary. Not thread-safe. */
final class RowBinaryReader {
  private static final int MAX_STRING_BYTES = 1 << 30;
  private static final int MAX_ERROR_BYTES = 4_096;
  private static final int MAX_SHARED_BYTES = 128;

  private final InputStream in;
  private byte[] bytes = new byte[1 << 15];
  private ByteBuffer view = viewOf(bytes);
  private int position;
  private int end;

  // A direct-mapped cache that interns short strings.
  private final byte[][] sharedBytes = new byte[1_024][];
  private final String[] sharedTexts = new String[1_024];

  /** Reads one row. */
  interface Parser<T> {
    T parse(RowBinaryReader row) throws IOException;
  }

  RowBinaryReader(InputStream in) {
    this.in = in;
  }

  private static ByteBuffer viewOf(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Moves to the next row; false at the end. */
  boolean next() throws IOException {
    if (!fill(1)) {
      return false;
    }
    if (bytes[position] == Sql.ROW_MARKER) {
      position++;
      return true;
    }
    // A query that fails after its first rows appends its error as text.
    try {
      fill(MAX_ERROR_BYTES);
    } catch (IOException expected) {
      // ClickHouse then aborts the response.
    }
    String text = Wtf8.decode(bytes, position, Math.min(end - position, MAX_ERROR_BYTES));
    throw new ClickHouseException(
        ClickHouseException.Kind.REQUEST,
        "ClickHouse has ended a response: "
            + ClickHouseErrors.firstLine(text.substring(Math.max(0, text.indexOf("Code:")))));
  }

  /** Reads an unsigned byte. */
  int int8() throws IOException {
    int from = take(1);
    return bytes[from] & 0xFF;
  }

  int int32() throws IOException {
    int from = take(4);
    return view.getInt(from);
  }

  long int64() throws IOException {
    int from = take(8);
    return view.getLong(from);
  }

  double float64() throws IOException {
    return Double.longBitsToDouble(int64());
  }

  /** The length of an array or string. */
  int length() throws IOException {
    long value = 0;
    for (int shift = 0; shift < 35; shift += 7) {
      int next = int8();
      value |= (next & 0x7FL) << shift;
      if (next < 0x80 && value <= MAX_STRING_BYTES) {
        return (int) value;
      }
    }
    throw new IOException("the response has an invalid length");
  }

  String string() throws IOException {
    int length = length();
    int from = take(length);
    return Wtf8.decode(bytes, from, length);
  }

  /** Reads a string that is likely to repeat, and interns it if it is short. */
  String sharedString() throws IOException {
    int length = length();
    int from = take(length);
    if (length > MAX_SHARED_BYTES) {
      return Wtf8.decode(bytes, from, length);
    }
    int hash = 0;
    for (int i = from; i < from + length; i++) {
      hash = 31 * hash + bytes[i];
    }
    int slot = (hash ^ (hash >>> 10)) & (sharedTexts.length - 1);
    byte[] known = sharedBytes[slot];
    if (known == null || !Arrays.equals(known, 0, known.length, bytes, from, from + length)) {
      sharedBytes[slot] = Arrays.copyOfRange(bytes, from, from + length);
      sharedTexts[slot] = Wtf8.decode(bytes, from, length);
    }
    return sharedTexts[slot];
  }

  /** Reads a String or an Array(UInt8) as bytes. */
  byte[] bytes() throws IOException {
    int length = length();
    int from = take(length);
    return Arrays.copyOfRange(bytes, from, from + length);
  }

  long[] int64s() throws IOException {
    int count = length();
    int from = take(Math.multiplyExact(count, 8));
    long[] values = new long[count];
    Arrays.setAll(values, i -> view.getLong(from + 8 * i));
    return values;
  }

  /** Consumes {@code count} bytes and returns their offset in the buffer. */
  private int take(int count) throws IOException {
    if (end - position < count && !fill(count)) {
      throw new EOFException("the response ends within a row");
    }
    position += count;
    return position - count;
  }

  private boolean fill(int count) throws IOException {
    if (end - position >= count) {
      return true;
    }
    System.arraycopy(bytes, position, bytes, 0, end - position);
    end -= position;
    position = 0;
    while (end < count) {
      // Grows with the bytes that have arrived, not with those that a length claims.
      if (end == bytes.length) {
        bytes = Arrays.copyOf(bytes, (int) Math.min(count, 2L * bytes.length));
        view = viewOf(bytes);
      }
      int read = in.read(bytes, end, bytes.length - end);
      if (read < 0) {
        return false;
      }
      end += read;
    }
    return true;
  }
}
