package io.meshspan.mesh.ledger;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Decodes the output of {@link LedgerWriter}, which comes from other nodes and is not trusted. */
final class LedgerReader {
  private final ByteBuffer in;

  private LedgerReader(Bytes bytes) {
    in = ByteBuffer.wrap(bytes.toArray());
  }

  @FunctionalInterface
  interface Decoder<T> {
    T read(LedgerReader reader) throws MalformedLedgerException;
  }

  /**
   * Decodes all of the bytes.
   *
   * @param what the encoded value, for error messages
   */
  static <T> T read(Bytes bytes, String what, Decoder<T> decoder) throws MalformedLedgerException {
    LedgerReader reader = new LedgerReader(bytes);
    try {
      T value = decoder.read(reader);
      if (reader.in.hasRemaining()) {
        throw new MalformedLedgerException(
            reader.in.remaining() + " bytes follow the end of the " + what);
      }
      return value;
    } catch (BufferUnderflowException e) {
      throw new MalformedLedgerException("the " + what + " ends before its last field");
    } catch (IllegalArgumentException e) {
      throw new MalformedLedgerException("the " + what + " is malformed: " + e.getMessage());
    }
  }

  int int8() {
    return in.get();
  }

  int uint16() {
    return Short.toUnsignedInt(in.getShort());
  }

  long int64() {
    return in.getLong();
  }

  Instant time() {
    return Instant.ofEpochMilli(in.getLong());
  }

  Digest digest() {
    return new Digest(bytes(Digest.SIZE));
  }

  Bytes bytes() {
    return bytes(in.getInt());
  }

  private Bytes bytes(int length) {
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.of(bytes);
  }

  TraceContext trace() {
    return TraceContext.fromBytes(bytes().toArray());
  }

  <T> List<T> list(Decoder<T> element) throws MalformedLedgerException {
    List<T> elements = new ArrayList<>();
    for (int left = uint16(); left > 0; left--) {
      elements.add(element.read(this));
    }
    return elements;
  }
}
