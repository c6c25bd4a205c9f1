package io.meshspan.backend.receive.protobuf;

import com.google.protobuf.InvalidProtocolBufferException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Reads protobuf's wire format without allocating an object for each message. It rejects what
 * protobuf's own {@code CodedInputStream} rejects. Not thread-safe.
 *
 * <pre>{@code
 * int outer = in.enter();
 * for (int tag = in.tag(); tag != 0; tag = in.tag()) {
 *   switch (tag) {
 *     case 1 << 3 | ProtobufWireReader.VARINT -> number = in.varint();
 *     default -> in.skip(tag);
 *   }
 * }
 * in.leave(outer);
 * }</pre>
 */
public final class ProtobufWireReader {
  public static final int VARINT = 0;
  public static final int FIXED64 = 1;
  public static final int BYTES = 2;
  public static final int FIXED32 = 5;
  private static final int GROUP = 3;
  private static final int GROUP_END = 4;
  private static final int MAX_GROUP_DEPTH = 64;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle BIG_ENDIAN =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] bytes;
  private int at;
  private int end;

  public ProtobufWireReader(byte[] bytes) {
    this.bytes = bytes;
    this.end = bytes.length;
  }

  /** The unread bytes of the current message. */
  public int remaining() {
    return end - at;
  }

  public int position() {
    return at;
  }

  /** Moves to a position in the current message. */
  public void seek(int position) {
    at = position;
  }

  public byte[] bytes() {
    return bytes;
  }

  /** The next field number, times eight, plus its wire type; 0 at the end of the message. */
  public int tag() throws InvalidProtocolBufferException {
    if (at >= end) {
      return 0;
    }
    int tag = (int) varint();
    if (tag >>> 3 == 0) {
      throw new InvalidProtocolBufferException("a field has the number zero");
    }
    return tag;
  }

  public long varint() throws InvalidProtocolBufferException {
    if (at < end && bytes[at] >= 0) {
      return bytes[at++];
    }
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      if (at == end) {
        throw truncated();
      }
      byte next = bytes[at++];
      value |= (long) (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new InvalidProtocolBufferException("a varint is longer than ten bytes");
  }

  public long fixed64() throws InvalidProtocolBufferException {
    return (long) LONG.get(bytes, advance(Long.BYTES));
  }

  public int fixed32() throws InvalidProtocolBufferException {
    return (int) INT.get(bytes, advance(Integer.BYTES));
  }

  private int advance(int length) throws InvalidProtocolBufferException {
    if (length > end - at) {
      throw truncated();
    }
    int from = at;
    at += length;
    return from;
  }

  /** The length of the next field, which is within the message. */
  public int length() throws InvalidProtocolBufferException {
    int length = (int) varint();
    if (length < 0) {
      throw new InvalidProtocolBufferException("a length is negative");
    }
    if (length > end - at) {
      throw truncated();
    }
    return length;
  }

  /**
   * Enters a nested message.
   *
   * @return the argument for {@link #leave}
   */
  public int enter() throws InvalidProtocolBufferException {
    return enter(length());
  }

  /** Enters a message of this length at the current position. */
  public int enter(int length) {
    int outer = end;
    end = at + length;
    return outer;
  }

  /** Moves to the end of the nested message. */
  public void leave(int outer) {
    at = end;
    end = outer;
  }

  /** Reads a nested message. */
  public interface MessageReader {
    void read() throws InvalidProtocolBufferException;
  }

  /** Reads every nested message of a field, and skips all other fields. */
  public void readMessages(int field, MessageReader reader) throws InvalidProtocolBufferException {
    for (int tag = tag(); tag != 0; tag = tag()) {
      if (tag == (field << 3 | BYTES)) {
        int outer = enter();
        reader.read();
        leave(outer);
      } else {
        skip(tag);
      }
    }
  }

  /** Eight bytes in big-endian order. */
  long bigEndian(int from) {
    return (long) BIG_ENDIAN.get(bytes, from);
  }

  public byte[] copy() throws InvalidProtocolBufferException {
    int length = length();
    byte[] copy = new byte[length];
    System.arraycopy(bytes, advance(length), copy, 0, length);
    return copy;
  }

  public String text() throws InvalidProtocolBufferException {
    int length = length();
    return text(advance(length), length);
  }

  /**
   * Replaces bytes that are not UTF-8, as in a truncated value, rather than rejecting the batch.
   */
  public String text(int from, int length) {
    return length == 0 ? "" : new String(bytes, from, length, StandardCharsets.UTF_8);
  }

  /** Skips a field that is unknown or has an unexpected type. */
  public void skip(int tag) throws InvalidProtocolBufferException {
    skip(tag, MAX_GROUP_DEPTH);
  }

  private void skip(int tag, int maxDepth) throws InvalidProtocolBufferException {
    switch (tag & 7) {
      case VARINT -> varint();
      case FIXED64 -> advance(Long.BYTES);
      case BYTES -> advance(length());
      case FIXED32 -> advance(Integer.BYTES);
      case GROUP -> skipGroup(tag, maxDepth);
      default ->
          throw new InvalidProtocolBufferException(
              "a group ends without a start, or a wire type is unknown");
    }
  }

  private void skipGroup(int start, int maxDepth) throws InvalidProtocolBufferException {
    if (maxDepth == 0) {
      throw new InvalidProtocolBufferException("groups are nested too deeply");
    }
    int last = start - GROUP + GROUP_END;
    for (int tag = tag(); tag != last; tag = tag()) {
      skip(tag, maxDepth - 1);
    }
  }

  private static InvalidProtocolBufferException truncated() {
    return new InvalidProtocolBufferException("the message is truncated");
  }
}
