package io.meshspan.sdk.otlp;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * An attribute's key in OTLP encoding: the start of a {@code KeyValue}, up to the length of its
 * value. Immutable.
 */
public final class EncodedKey {
  private static final int BEFORE = 2; // the key's tag and length
  private static final int AFTER = 1; // the value's tag

  /** Padded with zeros, since it is copied in whole longs. */
  final byte[] prefix;

  /** The length of the key in bytes. The prefix is only valid up to 127. */
  final int size;

  private EncodedKey(byte[] key) {
    size = key.length;
    prefix = new byte[BEFORE + size + AFTER + Long.BYTES];
    prefix[0] = 1 << 3 | ProtobufWriter.BYTES;
    prefix[1] = (byte) size;
    System.arraycopy(key, 0, prefix, BEFORE, size);
    prefix[BEFORE + size] = 2 << 3 | ProtobufWriter.BYTES;
  }

  /** Encodes an attribute name. */
  public static EncodedKey of(String key) {
    return new EncodedKey(key.getBytes(UTF_8));
  }

  int length() {
    return BEFORE + size + AFTER;
  }

  /** Writes the key as a string field. */
  void writeText(int field, ProtobufWriter out) {
    out.presentPaddedBytes(field, prefix, BEFORE, size);
  }
}
