package io.meshspan.backend.receive.ingest;

import io.airlift.compress.lz4.Lz4Decompressor;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * LZ4 frames with independent blocks, as the Collector and the {@code lz4} command write them.
 * Checksums are skipped.
 *
 * <p>Source: LZ4's {@code lz4_Frame_format.md}.
 */
final class Lz4Frames {
  private static final int MAGIC = 0x184D2204;
  private static final int VERSION = 1;
  private static final int INDEPENDENT_BLOCKS = 0x20;
  private static final int BLOCK_CHECKSUM = 0x10;
  private static final int CONTENT_SIZE = 0x08;
  private static final int CONTENT_CHECKSUM = 0x04;
  private static final int DICTIONARY = 0x01;
  private static final long MAX_RATIO = 255;

  private Lz4Frames() {}

  static void decompress(FrameInput in, MessageBuffer out)
      throws IOException, RejectedMessageException {
    while (in.nextFrame(MAGIC)) {
      int flags = in.number(1);
      FrameInput.check((flags >> 6) == VERSION);
      if ((flags & (INDEPENDENT_BLOCKS | DICTIONARY)) != INDEPENDENT_BLOCKS) {
        throw RejectedMessageException.malformed(
            "the body is lz4 with linked blocks or a dictionary: send independent blocks");
      }
      int maxBlockBytes = 256 << (2 * ((in.number(1) >> 4) & 7));
      in.skip((flags & CONTENT_SIZE) == 0 ? 0 : 8);
      in.skip(1); // the header's checksum
      for (int size = in.number(4); size != 0; size = in.number(4)) {
        ByteBuffer block = in.read(size & Integer.MAX_VALUE);
        if (size < 0) { // the highest bit marks an uncompressed block
          out.append(block);
        } else {
          out.append(new Lz4Decompressor(), block, Math.min(maxBlockBytes, MAX_RATIO * size));
        }
        in.skip((flags & BLOCK_CHECKSUM) == 0 ? 0 : 4);
      }
      in.skip((flags & CONTENT_CHECKSUM) == 0 ? 0 : 4);
    }
  }
}
