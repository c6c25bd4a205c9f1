package io.meshspan.sdk.jaeger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;

/** The subset of a Thrift protocol that Jaeger's structs need. Not thread-safe. */
abstract class ThriftWriter {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream(512);

  /** Begins a one-way call. */
  abstract void call(String method);

  abstract void int32(int field, int value);

  abstract void int64(int field, long value);

  abstract void real(int field, double value);

  abstract void bool(int field, boolean value);

  abstract void bytes(int field, byte[] value);

  /** Begins a struct field, which {@link #end} closes. */
  abstract void struct(int field);

  /** Begins a list field; each struct in it starts with {@link #element}. */
  abstract void structs(int field, int count);

  /** Begins a struct in a list, which {@link #end} closes. */
  abstract void element();

  abstract void end();

  final void text(int field, String value) {
    bytes(field, value.getBytes(UTF_8));
  }

  final void raw(byte[] bytes) {
    out.writeBytes(bytes);
  }

  final void raw(int octet) {
    out.write(octet);
  }

  final int size() {
    return out.size();
  }

  final byte[] toBytes() {
    return out.toByteArray();
  }
}
