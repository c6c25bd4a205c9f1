package io.meshspan.backend.receive.ingest;

import io.airlift.compress.Decompressor;
import io.airlift.compress.zstd.ZstdDecompressor;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Zstandard frames (RFC 8878). The block headers bound the size of a frame, which is then decoded
 * in one piece. The library's stream would allocate a window outside of the budget.
 */
final class ZstdFrames {
  private static final int MAGIC = 0xFD2FB528;
  private static final int SINGLE_SEGMENT = 0x20;
  private static final int CHECKSUM = 0x04;
  private static final int DICTIONARY = 0x03;
  private static final int WINDOW_OFFSET = 5;
  private static final byte WINDOW_8_MIB = 13 << 3;
  private static final int RLE_BLOCK = 1;
  private static final int COMPRESSED_BLOCK = 2;
  private static final int MAX_BLOCK_BYTES = 128 << 10;

  private ZstdFrames() {}

  static void decompress(FrameInput in, MessageBuffer out)
      throws IOException, RejectedMessageException {
    Decompressor decompressor = new ZstdDecompressor();
    while (in.nextFrame(MAGIC)) {
      int start = in.position() - 4;
      int flags = in.number(1);
      if ((flags & DICTIONARY) != 0) {
        throw RejectedMessageException.malformed(
            "the body needs a zstd dictionary: compress it without one");
      }
      boolean hasWindow = (flags & SINGLE_SEGMENT) == 0;
      int contentSizeBytes = hasWindow && (flags >> 6) == 0 ? 0 : 1 << (flags >> 6);
      in.skip((hasWindow ? 1 : 0) + contentSizeBytes);
      long bound = skipBlocks(in);
      in.skip((flags & CHECKSUM) == 0 ? 0 : 4);
      ByteBuffer frame = in.since(start);
      if (hasWindow) {
        // The library rejects larger windows, although the whole output is its window here.
        frame.put(WINDOW_OFFSET, WINDOW_8_MIB);
      }
      out.append(decompressor, frame, bound);
    }
  }

  /** Returns an upper bound of the decompressed size. */
  private static long skipBlocks(FrameInput in) throws IOException {
    long bound = 0;
    int header;
    do {
      header = in.number(3);
      int type = (header >> 1) & 3;
      int size = header >> 3;
      FrameInput.check(size <= MAX_BLOCK_BYTES);
      in.skip(type == RLE_BLOCK ? 1 : size);
      bound += type == COMPRESSED_BLOCK ? MAX_BLOCK_BYTES : size;
    } while ((header & 1) == 0);
    return bound;
  }
}
