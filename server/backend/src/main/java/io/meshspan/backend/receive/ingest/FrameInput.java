package io.meshspan.backend.receive.ingest;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A cursor over compressed frames. Reading beyond the end throws {@link IOException}. */
final class FrameInput {
  private static final int SKIPPABLE_MAGIC = 0x184D2A50;

  private final byte[] bytes;
  private int position;

  FrameInput(byte[] bytes) {
    this.bytes = bytes;
  }

  static void check(boolean isValid) throws IOException {
    if (!isValid) {
      throw new IOException("invalid frame");
    }
  }

  int position() {
    return position;
  }

  int remaining() {
    return bytes.length - position;
  }

  boolean startsWith(byte[] prefix) {
    return Arrays.equals(bytes, 0, Math.min(bytes.length, prefix.length), prefix, 0, prefix.length);
  }

  /** Reads a little-endian number of one to four bytes. */
  int number(int length) throws IOException {
    skip(length);
    int value = 0;
    for (int i = 1; i <= length; i++) {
      value = (value << 8) | (bytes[position - i] & 0xFF);
    }
    return value;
  }

  void skip(int length) throws IOException {
    check(length >= 0 && length <= remaining());
    position += length;
  }

  ByteBuffer read(int length) throws IOException {
    skip(length);
    return since(position - length);
  }

  /** A view of the bytes from an earlier position to the current one. */
  ByteBuffer since(int start) {
    return ByteBuffer.wrap(bytes, start, position - start).slice();
  }

  /** Reads the next magic number of zstd or LZ4, after any skippable frames; false at the end. */
  boolean nextFrame(int magic) throws IOException {
    while (remaining() > 0) {
      int found = number(4);
      if (found == magic) {
        return true;
      }
      check((found & ~0xF) == SKIPPABLE_MAGIC);
      skip(number(4));
    }
    return false;
  }
}
