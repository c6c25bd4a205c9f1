package io.meshspan.sdk.jaeger;

import java.nio.ByteBuffer;

/**
 * Thrift's binary protocol.
 *
 * <p>Source: Apache Thrift, {@code doc/specs/thrift-binary-protocol.md}.
 */
final class BinaryThrift extends ThriftWriter {
  private static final int BOOL = 2;
  private static final int DOUBLE = 4;
  private static final int I32 = 8;
  private static final int I64 = 10;
  private static final int BINARY = 11;
  private static final int STRUCT = 12;
  private static final int LIST = 15;

  @Override
  void call(String method) {
    throw new UnsupportedOperationException("HTTP batches have no call header");
  }

  private void field(int type, int id) {
    raw(ByteBuffer.allocate(3).put((byte) type).putShort((short) id).array());
  }

  private void number(int value) {
    raw(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
  }

  @Override
  void int32(int field, int value) {
    field(I32, field);
    number(value);
  }

  @Override
  void int64(int field, long value) {
    field(I64, field);
    raw(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  @Override
  void real(int field, double value) {
    field(DOUBLE, field);
    raw(ByteBuffer.allocate(Double.BYTES).putDouble(value).array());
  }

  @Override
  void bool(int field, boolean value) {
    field(BOOL, field);
    raw(value ? 1 : 0);
  }

  @Override
  void bytes(int field, byte[] value) {
    field(BINARY, field);
    number(value.length);
    raw(value);
  }

  @Override
  void struct(int field) {
    field(STRUCT, field);
  }

  @Override
  void structs(int field, int count) {
    field(LIST, field);
    raw(STRUCT);
    number(count);
  }

  @Override
  void element() {
    // Elements have no header.
  }

  @Override
  void end() {
    raw(0);
  }
}
