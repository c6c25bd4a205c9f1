package io.meshspan.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The layout of a log's frames. A frame has a header of a marker, a length and a checksum, 4 bytes
 * each and big-endian, and a body.
 *
 * @param marker the first 4 bytes of every frame
 * @param lengthFirst whether the length precedes the checksum; it is then covered by it, after the
 *     frame's position and before the body
 * @param uncountedBytes how many bytes of the body the length leaves out
 * @param maxBodyBytes the longest body, which bounds what a damaged length can allocate
 */
public record FrameFormat(int marker, boolean lengthFirst, int uncountedBytes, int maxBodyBytes) {
  /** The length of a frame's header. */
  public static final int HEADER_BYTES = 12;

  /** A frame that is valid only at this position of its log. */
  byte[] frame(long position, byte[] body) {
    int length = body.length - uncountedBytes;
    CRC32C checksum = checksum(position, body.length);
    checksum.update(body);
    int crc = (int) checksum.getValue();
    return ByteBuffer.allocate(Math.addExact(HEADER_BYTES, body.length))
        .putInt(marker)
        .putInt(lengthFirst ? length : crc)
        .putInt(lengthFirst ? crc : length)
        .put(body)
        .array();
  }

  /** The checksum of what precedes the body. */
  CRC32C checksum(long position, int bodyBytes) {
    ByteBuffer covered = ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(position);
    if (lengthFirst) {
      covered.putInt(bodyBytes - uncountedBytes);
    }
    CRC32C checksum = new CRC32C();
    checksum.update(covered.flip());
    return checksum;
  }

  /**
   * The length of the body of a frame that may start at this index; 0 if none does.
   *
   * @param rest how many bytes of the log follow the index
   */
  int bodyBytes(ByteBuffer bytes, int at, long rest) {
    if (rest <= HEADER_BYTES || bytes.getInt(at) != marker) {
      return 0;
    }
    int length = bytes.getInt(at + (lengthFirst ? 4 : 8));
    long maxLength = Math.min(maxBodyBytes, rest - HEADER_BYTES) - uncountedBytes;
    return length >= 0 && length <= maxLength ? length + uncountedBytes : 0;
  }

  int crc(ByteBuffer bytes, int at) {
    return bytes.getInt(at + (lengthFirst ? 8 : 4));
  }
}
