package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** The header and the footer of a segment. */
final class SegmentFormat {
  static final int MARKER = 0x4D535347;
  static final byte VERSION = 4;

  static final int HEADER_BYTES = 5;
  static final int SECTIONS = 6;
  static final int TABLES = 0;
  static final int INDEX = 1;
  static final int TRACE_IDS = 2;
  static final int PART_ORDER = 3;
  static final int ROLLUPS = 4;
  static final int TEXT_FILTERS = 5;
  static final int FOOTER_BYTES = SECTIONS * 20 + 9;

  private SegmentFormat() {}

  /** Verifies the footer and returns the sections that follow the blocks. */
  static ByteBuffer[] sections(Path path, ByteBuffer bytes) throws IOException {
    int footerAt = bytes.limit() - FOOTER_BYTES;
    if (footerAt < HEADER_BYTES || bytes.getInt(0) != MARKER) {
      throw new DamagedSegmentException("the file is too short or has no segment header");
    }
    int end = bytes.limit();
    if (bytes.getInt(end - 4) != MARKER) {
      throw new DamagedSegmentException("the end of the file is missing");
    }
    if (checksum(bytes.slice(footerAt, FOOTER_BYTES - 8)) != bytes.getInt(end - 8)) {
      throw new DamagedSegmentException("the footer is damaged");
    }
    byte version = bytes.get(end - 9);
    if (version > VERSION) {
      throw new IOException(
          path + " was written by a newer Meshspan; open it with that version or a later one");
    } else if (version < VERSION) {
      throw new IOException(
          "%s has segment format %d, which no release wrote; move the file to another directory"
              .formatted(path, version));
    }
    ByteReader footer = new ByteReader(bytes.slice(footerAt, FOOTER_BYTES));
    ByteBuffer[] sections = new ByteBuffer[SECTIONS];
    for (int i = 0; i < sections.length; i++) {
      long offset = footer.int64();
      long length = footer.int64();
      int checksum = footer.int32();
      if (offset < 0 || length < 0 || offset > footerAt || length > footerAt - offset) {
        throw new DamagedSegmentException("the footer refers to data beyond the end of the file");
      }
      sections[i] = bytes.slice((int) offset, (int) length);
      if (checksum(sections[i]) != checksum) {
        throw new DamagedSegmentException("section " + i + " at byte " + offset + " is damaged");
      }
    }
    return sections;
  }

  static int checksum(ByteBuffer bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes.duplicate());
    return (int) sum.getValue();
  }
}
