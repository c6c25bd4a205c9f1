package io.meshspan.sdk.jaeger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Thrift's compact protocol: variable-length integers, and field IDs relative to the previous
 * field.
 *
 * <p>Source: Apache Thrift, {@code doc/specs/thrift-compact-protocol.md}.
 */
final class CompactThrift extends ThriftWriter {
  private static final int TRUE = 1;
  private static final int FALSE = 2;
  private static final int I32 = 5;
  private static final int I64 = 6;
  private static final int DOUBLE = 7;
  private static final int BINARY = 8;
  private static final int LIST = 9;
  private static final int STRUCT = 12;
  private static final int PROTOCOL = 0x82;
  private static final int ONEWAY_VERSION_1 = 4 << 5 | 1;
  private static final int SHORT_LIST = 15;

  private final Deque<Integer> outer = new ArrayDeque<>();
  private int last;

  @Override
  void call(String method) {
    raw(PROTOCOL);
    raw(ONEWAY_VERSION_1);
    varint(0); // sequence ID; one-way calls have no response
    varint(method.length());
    raw(method.getBytes(UTF_8));
  }

  private void varint(long value) {
    long rest = value;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      raw((int) (rest & 0x7F) | 0x80);
    }
    raw((int) rest);
  }

  private void signed(long value) {
    varint(value << 1 ^ value >> 63);
  }

  private void field(int type, int id) {
    int step = id - last;
    if (step > 0 && step <= 15) {
      raw(step << 4 | type);
    } else {
      raw(type);
      signed(id);
    }
    last = id;
  }

  @Override
  void int32(int field, int value) {
    field(I32, field);
    signed(value);
  }

  @Override
  void int64(int field, long value) {
    field(I64, field);
    signed(value);
  }

  @Override
  void real(int field, double value) {
    field(DOUBLE, field);
    raw(ByteBuffer.allocate(Double.BYTES).order(ByteOrder.LITTLE_ENDIAN).putDouble(value).array());
  }

  @Override
  void bool(int field, boolean value) {
    field(value ? TRUE : FALSE, field);
  }

  @Override
  void bytes(int field, byte[] value) {
    field(BINARY, field);
    varint(value.length);
    raw(value);
  }

  @Override
  void struct(int field) {
    field(STRUCT, field);
    element();
  }

  @Override
  void structs(int field, int count) {
    field(LIST, field);
    if (count < SHORT_LIST) {
      raw(count << 4 | STRUCT);
    } else {
      raw(SHORT_LIST << 4 | STRUCT);
      varint(count);
    }
  }

  /** Continues a batch after its process, field 1, with the list of spans. */
  void spansAfterProcess(int count) {
    element(); // the arguments
    last = 1;
    element(); // the batch
    last = 1;
    structs(2, count);
  }

  @Override
  void element() {
    outer.push(last);
    last = 0;
  }

  @Override
  void end() {
    raw(0);
    last = outer.isEmpty() ? 0 : outer.pop();
  }
}
