package io.meshspan.store.segment;

import io.meshspan.log.fuzz.Mutator;
import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.Span;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A segment of one block, in which a part can be replaced. Lengths and checksums then match. */
final class SegmentParts {
  // These follow the sections of SegmentFormat. TABLES ends before the shapes.
  static final int BLOCK = 6;
  static final int SHAPES = 7;
  static final int FOOTER = 8;
  static final int COUNT = 9;

  private final byte[][] parts = new byte[COUNT][];
  private final int entryStart;
  private final int entryEnd;

  SegmentParts(List<Span> spans) throws IOException {
    byte[] file = write(spans);
    ByteBuffer[] sections = SegmentFormat.sections(Path.of("seed"), ByteBuffer.wrap(file));
    for (int i = 0; i < sections.length; i++) {
      parts[i] = new ByteReader(sections[i]).raw(sections[i].limit());
    }
    ByteReader index = new ByteReader(sections[SegmentFormat.INDEX]);
    skipVarints(index, 6);
    entryStart = index.position();
    parts[BLOCK] =
        Arrays.copyOfRange(
            file, SegmentFormat.HEADER_BYTES, SegmentFormat.HEADER_BYTES + (int) index.varint());
    entryEnd = index.position() + Integer.BYTES;
    try (DeflateCodec codec = new DeflateCodec()) {
      ByteReader tables = new ByteReader(sections[SegmentFormat.TABLES]);
      StringTable.read(tables, tables.count(), codec);
      skipVarints(tables, 3 * tables.count());
      StringTable.read(tables, tables.count(), codec);
      StringTable.read(tables, tables.count(), codec);
      parts[SegmentFormat.TABLES] = Arrays.copyOf(parts[SegmentFormat.TABLES], tables.position());
      int length = (int) tables.varint();
      parts[SHAPES] = codec.inflate(tables.view(tables.varint()), length);
    }
    byte[] joined = with(BLOCK, parts[BLOCK]);
    parts[FOOTER] =
        Arrays.copyOfRange(joined, joined.length - SegmentFormat.FOOTER_BYTES, joined.length - 8);
  }

  private static void skipVarints(ByteReader in, int count) {
    for (int i = 0; i < count; i++) {
      in.varint();
    }
  }

  /** A segment with one trace. */
  static byte[] write(List<Span> spans) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (SegmentWriter writer = new SegmentWriter(file::write)) {
      writer.add(spans.get(0).traceId(), spans);
      writer.finish(new SegmentLineage(1, 0, List.of(), List.of()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return file.toByteArray();
  }

  byte[] part(int part) {
    return parts[part].clone();
  }

  /** The file with other content in one part. */
  byte[] with(int part, byte[] content) {
    byte[][] all = parts.clone();
    all[part] = content;
    if (part == BLOCK) {
      ByteWriter entry = new ByteWriter();
      entry.varint(content.length);
      entry.int32(checksum(content));
      all[SegmentFormat.INDEX] =
          Mutator.replace(all[SegmentFormat.INDEX], entryStart, entryEnd, entry.toBytes());
    }
    all[SegmentFormat.TABLES] = tables(all[SegmentFormat.TABLES], all[SHAPES]);
    ByteWriter file = new ByteWriter();
    file.int32(SegmentFormat.MARKER);
    file.int8(SegmentFormat.VERSION);
    file.raw(all[BLOCK], 0, all[BLOCK].length);
    ByteBuffer places = ByteBuffer.allocate(SegmentFormat.FOOTER_BYTES - 8);
    for (int i = 0; i < SegmentFormat.SECTIONS; i++) {
      places.putLong(file.size()).putLong(all[i].length).putInt(checksum(all[i]));
      file.raw(all[i], 0, all[i].length);
    }
    byte[] footer = part == FOOTER ? content : places.put(SegmentFormat.VERSION).array();
    file.raw(footer, 0, footer.length);
    file.int32(checksum(footer));
    file.int32(SegmentFormat.MARKER);
    return file.toBytes();
  }

  /** Appends the shapes as an uncompressed block of Deflate (RFC 1951, 3.2.4). */
  private static byte[] tables(byte[] start, byte[] shapes) {
    ByteWriter out = new ByteWriter();
    out.raw(start, 0, start.length);
    out.varint(shapes.length);
    out.varint(shapes.length + 5L);
    out.int8(1);
    out.int32(Integer.reverseBytes(~shapes.length << 16 | shapes.length));
    out.raw(shapes, 0, shapes.length);
    return out.toBytes();
  }

  private static int checksum(byte[] bytes) {
    return SegmentFormat.checksum(ByteBuffer.wrap(bytes));
  }
}
