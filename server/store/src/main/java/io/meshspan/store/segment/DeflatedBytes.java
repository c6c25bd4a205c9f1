package io.meshspan.store.segment;

import java.nio.ByteBuffer;

/**
 * Deflated data that is inflated on demand. The first read inflates only as far as it needs, since
 * a search mostly takes one trace from a block. A read beyond that inflates all. Thread-safe.
 */
final class DeflatedBytes {
  /** The other spans of a trace have the next strings. */
  private static final int READ_AHEAD = 2_048;

  private final ByteBuffer deflated;
  private final int size;
  private final DeflateCodec codec;
  private volatile byte[] inflated = {};

  DeflatedBytes(ByteBuffer deflated, int size, DeflateCodec codec) {
    this.deflated = deflated;
    this.size = size;
    this.codec = codec;
  }

  /** Returns at least the bytes before {@code end}, as far as the data has them. */
  byte[] upTo(int end) {
    byte[] known = inflated;
    return end <= known.length ? known : inflate(end);
  }

  private synchronized byte[] inflate(int end) {
    if (end > inflated.length) {
      // Near the end, stopping early saves little, and a later read would repeat nearly all.
      boolean isPartial = inflated.length == 0 && end < size - size / 4 - READ_AHEAD;
      inflated = codec.inflate(deflated.duplicate(), isPartial ? end + READ_AHEAD : size);
    }
    return inflated;
  }
}
