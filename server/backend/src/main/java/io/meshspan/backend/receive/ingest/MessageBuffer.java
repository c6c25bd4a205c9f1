package io.meshspan.backend.receive.ingest;

import io.airlift.compress.Decompressor;
import io.airlift.compress.MalformedInputException;
import io.meshspan.backend.receive.ingest.MessageBudget.Reservation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A byte array that grows within the limit for a message and its reservation. Not thread-safe. */
final class MessageBuffer {
  private static final int READ_BYTES = 16 << 10;

  private final Reservation reservation;
  private final int maxBytes;
  private byte[] bytes = {};
  private int size;
  private long expectedBytes;

  MessageBuffer(Reservation reservation, int maxBytes) {
    this.reservation = reservation;
    this.maxBytes = maxBytes;
  }

  /** Sets the expected final length, to avoid copies. Nothing is reserved in advance. */
  void expect(long length) {
    expectedBytes = length;
  }

  void append(ByteBuffer data) throws RejectedMessageException {
    int length = ensureCapacity(data.remaining());
    data.get(bytes, size, length);
    advance(length);
  }

  void append(InputStream in) throws IOException, RejectedMessageException {
    for (int read = 0; read >= 0; ) {
      advance(read);
      int room = ensureCapacity(READ_BYTES);
      read = in.read(bytes, size, room);
    }
  }

  /** Decompresses a block whose content has at most {@code bound} bytes. */
  void append(Decompressor decompressor, ByteBuffer block, long bound)
      throws RejectedMessageException {
    int room = ensureCapacity(Math.max(1, bound));
    try {
      advance(
          decompressor.decompress(
              block.array(),
              block.arrayOffset() + block.position(),
              block.remaining(),
              bytes,
              size,
              room));
    } catch (MalformedInputException e) {
      // The library reports a full buffer like damaged input.
      checkFits(bound);
      throw e;
    }
  }

  void checkFits(long length) throws RejectedMessageException {
    if (size + length > maxBytes) {
      throw reservation.tooLarge();
    }
  }

  /**
   * Grows the array and returns the bytes available. One byte beyond the limit is allowed, to
   * detect a message that is too large.
   */
  private int ensureCapacity(long wanted) throws RejectedMessageException {
    int end = (int) Math.min(size + wanted, maxBytes + 1L);
    reservation.growTo(end);
    if (end > bytes.length) {
      boolean isNear = end <= expectedBytes && expectedBytes <= 4L * end;
      long capacity = isNear ? expectedBytes : Math.max(end, 2L * bytes.length);
      bytes = Arrays.copyOf(bytes, (int) Math.min(capacity, maxBytes + 1L));
    }
    return end - size;
  }

  private void advance(int length) throws RejectedMessageException {
    checkFits(length);
    size += length;
  }

  int size() {
    return size;
  }

  /** A view of the content from an offset on. */
  ByteBuffer from(int offset) {
    return ByteBuffer.wrap(bytes, offset, size - offset);
  }

  /** Returns the content and clears the buffer. */
  byte[] take() {
    byte[] content = size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    clear();
    return content;
  }

  void clear() {
    bytes = new byte[0];
    size = 0;
  }
}
