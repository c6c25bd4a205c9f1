package io.meshspan.mesh.ledger;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;

/** Encodes fields in sequence: integers in big-endian order, bytes with a 32-bit length prefix. */
final class LedgerWriter {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private LedgerWriter put(byte[] bytes) {
    out.writeBytes(bytes);
    return this;
  }

  LedgerWriter int8(int value) {
    return put(new byte[] {(byte) value});
  }

  LedgerWriter uint16(int value) {
    return put(ByteBuffer.allocate(Short.BYTES).putShort((short) value).array());
  }

  LedgerWriter int64(long value) {
    return put(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  LedgerWriter time(Instant time) {
    return int64(time.toEpochMilli());
  }

  LedgerWriter digest(Digest digest) {
    return put(digest.bytes().toArray());
  }

  LedgerWriter bytes(Bytes content) {
    return put(ByteBuffer.allocate(Integer.BYTES).putInt(content.size()).array())
        .put(content.toArray());
  }

  LedgerWriter trace(TraceContext trace) {
    return bytes(Bytes.of(trace.toBytes()));
  }

  /** Writes up to 65,535 elements after their number. */
  <T> LedgerWriter list(List<T> elements, BiConsumer<LedgerWriter, T> element) {
    uint16(elements.size());
    elements.forEach(each -> element.accept(this, each));
    return this;
  }

  Bytes toBytes() {
    return Bytes.of(out.toByteArray());
  }
}
