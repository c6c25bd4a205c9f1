package io.meshspan.backend.receive.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * A {@link CodedInputStream} over an array, which can go back to an earlier position. Decoders read
 * with it to avoid an object for each message. Not thread-safe.
 */
public final class ProtobufWireReader {
  public static final int VARINT = WireFormat.WIRETYPE_VARINT;
  public static final int FIXED64 = WireFormat.WIRETYPE_FIXED64;
  public static final int BYTES = WireFormat.WIRETYPE_LENGTH_DELIMITED;
  public static final int FIXED32 = WireFormat.WIRETYPE_FIXED32;

  private final byte[] bytes;
  private CodedInputStream in;

  public ProtobufWireReader(byte[] bytes) {
    this.bytes = bytes;
    this.in = CodedInputStream.newInstance(bytes);
  }

  /** The unread bytes of the current message. */
  public int remaining() {
    return in.getBytesUntilLimit();
  }

  public int position() {
    return in.getTotalBytesRead();
  }

  /** Moves to a position in the current message. */
  public void seek(int position) throws IOException {
    if (position < position()) {
      int end = position() + remaining();
      in = CodedInputStream.newInstance(bytes);
      in.pushLimit(end);
    }
    in.skipRawBytes(position - position());
  }

  public byte[] bytes() {
    return bytes;
  }

  /** The next field number, times eight, plus its wire type; 0 at the end of the message. */
  public int tag() throws IOException {
    return in.readTag();
  }

  public long varint() throws IOException {
    return in.readRawVarint64();
  }

  public long fixed64() throws IOException {
    return in.readFixed64();
  }

  public int fixed32() throws IOException {
    return in.readFixed32();
  }

  public byte[] copy() throws IOException {
    return in.readByteArray();
  }

  /** The length of the next field, which is within the message. */
  public int length() throws IOException {
    int length = in.readRawVarint32();
    in.popLimit(in.pushLimit(length));
    return length;
  }

  /** Enters a nested message, and returns the argument for {@link #leave}. */
  public int enter() throws IOException {
    return enter(in.readRawVarint32());
  }

  /** Enters a message of this length at the current position. */
  public int enter(int length) throws IOException {
    return in.pushLimit(length);
  }

  /** Moves to the end of the nested message. */
  public void leave(int outer) throws IOException {
    in.skipRawBytes(remaining());
    in.popLimit(outer);
  }

  /** Reads a nested message. */
  public interface MessageReader {
    void read() throws IOException;
  }

  /** Reads every nested message of a field, and skips all other fields. */
  public void readMessages(int field, MessageReader reader) throws IOException {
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

  /** Replaces bytes that are not UTF-8, as in a cut value, rather than rejecting the batch. */
  public String text() throws IOException {
    return in.readString();
  }

  public String text(int from, int length) {
    return new String(bytes, from, length, StandardCharsets.UTF_8);
  }

  /** Skips a field that is unknown or has an unexpected type. */
  public void skip(int tag) throws IOException {
    if (!in.skipField(tag)) {
      throw new InvalidProtocolBufferException("a group ends without a start");
    }
  }
}
