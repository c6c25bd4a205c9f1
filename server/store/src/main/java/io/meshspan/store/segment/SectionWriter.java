package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteWriter;

/** Writes the sections of a block and their directory. */
final class SectionWriter {
  private final ByteWriter directory = new ByteWriter();
  private final ByteWriter body = new ByteWriter();
  private int sections;

  /** Adds a section; ids must ascend. */
  void add(int id, int values, ByteWriter section) {
    directory.varint(id);
    directory.varint(values);
    directory.varint(section.size());
    body.raw(section);
    sections++;
  }

  void writeTo(ByteWriter out) {
    out.varint(sections);
    out.raw(directory);
    out.raw(body);
  }
}
