package io.meshspan.store.clickhouse;

import io.meshspan.store.bytes.ByteWriter;

/** Writes ClickHouse's format RowBinary. An array is a {@link #varint} and its elements. */
final class RowBinaryWriter extends ByteWriter {
  void littleInt32(int value) {
    int32(Integer.reverseBytes(value));
  }

  void littleInt64(long value) {
    int64(Long.reverseBytes(value));
  }

  void string(String text) {
    string(Wtf8.encode(text));
  }

  void string(byte[] bytes) {
    varint(bytes.length);
    raw(bytes, 0, bytes.length);
  }

  void string(ByteWriter bytes) {
    varint(bytes.size());
    raw(bytes);
  }
}
