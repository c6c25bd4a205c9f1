package io.meshspan.backend.receive.ingest;

import io.airlift.compress.snappy.SnappyDecompressor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Snappy, framed or as one block: Collectors send both as "snappy". The library's stream would
 * allocate any size that a chunk declares.
 *
 * <p>Source: Snappy's {@code framing_format.txt}.
 */
final class SnappyFrames {
  private static final byte[] STREAM_IDENTIFIER = {
    (byte) 0xFF, 6, 0, 0, 's', 'N', 'a', 'P', 'p', 'Y'
  };
  private static final int COMPRESSED = 0;
  private static final int UNCOMPRESSED = 1;
  private static final int FIRST_SKIPPABLE = 0x80;
  private static final int CHECKSUM_MASK = 0xA282EAD8;

  /** A copy instruction of three bytes produces at most 64 bytes. */
  private static final long MAX_RATIO = 22;

  private SnappyFrames() {}

  static void decompress(FrameInput in, MessageBuffer out)
      throws IOException, RejectedMessageException {
    if (!in.startsWith(STREAM_IDENTIFIER)) {
      block(in.read(in.remaining()), out);
      return;
    }
    while (in.remaining() > 0) {
      int type = in.number(1);
      int length = in.number(3);
      if (type >= FIRST_SKIPPABLE) {
        in.skip(length);
        continue;
      }
      int checksum = in.number(4);
      int start = out.size();
      if (type == COMPRESSED) {
        block(in.read(length - 4), out);
      } else {
        FrameInput.check(type == UNCOMPRESSED);
        out.append(in.read(length - 4));
      }
      CRC32C crc = new CRC32C();
      crc.update(out.from(start));
      FrameInput.check(checksum == Integer.rotateRight((int) crc.getValue(), 15) + CHECKSUM_MASK);
    }
  }

  private static void block(ByteBuffer block, MessageBuffer out)
      throws IOException, RejectedMessageException {
    int length = SnappyDecompressor.getUncompressedLength(block.array(), block.arrayOffset());
    FrameInput.check(length <= MAX_RATIO * block.remaining());
    out.checkFits(length);
    out.append(new SnappyDecompressor(), block, length);
  }
}
