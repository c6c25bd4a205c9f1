package io.meshspan.sdk.spool;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.log.FrameFormat;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The content of a frame: a batch and its span counts. The package's page has the grammar.
 *
 * @param payload not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record SpoolFrame(Map<String, Integer> spansByType, byte[] payload) {
  static final FrameFormat FORMAT = new FrameFormat(0x4D535350, false, 0, 64 << 20);

  private static final byte VERSION = 1;
  private static final int MAX_NAME_BYTES = 1_024;

  byte[] toBody() {
    ByteArrayOutputStream body = new ByteArrayOutputStream(payload.length + 128);
    body.write(VERSION);
    body.writeBytes(int16(spansByType.size()));
    spansByType.forEach(
        (type, spans) -> {
          byte[] name = type.getBytes(UTF_8);
          int length = Math.min(name.length, MAX_NAME_BYTES);
          body.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(spans).array());
          body.writeBytes(int16(length));
          body.write(name, 0, length);
        });
    body.writeBytes(payload);
    return body.toByteArray();
  }

  private static byte[] int16(int value) {
    return ByteBuffer.allocate(Short.BYTES).putShort((short) value).array();
  }

  /** Empty if the body is damaged or of another version. */
  static Optional<SpoolFrame> of(byte[] body) {
    ByteBuffer in = ByteBuffer.wrap(body);
    if (in.get() != VERSION) {
      return Optional.empty();
    }
    Map<String, Integer> types = new LinkedHashMap<>();
    long total = 0;
    try {
      for (int count = Short.toUnsignedInt(in.getShort()); count > 0; count--) {
        int spans = in.getInt();
        total += spans;
        if (spans < 0 || total > Integer.MAX_VALUE) {
          return Optional.empty();
        }
        byte[] name = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(name);
        types.merge(new String(name, UTF_8), spans, Integer::sum);
      }
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
    byte[] payload = new byte[in.remaining()];
    in.get(payload);
    return Optional.of(new SpoolFrame(types, payload));
  }
}
