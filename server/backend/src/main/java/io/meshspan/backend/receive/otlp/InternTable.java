package io.meshspan.backend.receive.otlp;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A cache from serialized values to decoded objects, so that repeated bytes are neither decoded nor
 * stored again. Its size is fixed. A value replaces the one in its slot when it is seen the second
 * time, so that unique values evict nothing.
 *
 * <p>Thread-safe without locks: a race costs one decoding.
 *
 * @param <T> immutable
 */
final class InternTable<T> {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long MIX = 0x9E37_79B9_7F4A_7C15L;

  private final Entry<T>[] entries;
  private final int[] lastHashes;
  private final int maxLength;

  /**
   * @param size a power of two
   * @param maxLength of cached values in bytes; longer ones are always decoded
   */
  @SuppressWarnings("unchecked") // there are no arrays of a generic type
  InternTable(int size, int maxLength) {
    this.entries = (Entry<T>[]) new Entry<?>[size];
    this.lastHashes = new int[size];
    this.maxLength = maxLength;
  }

  interface Decoder<T> {
    T decode(int from, int length) throws IOException;
  }

  T get(byte[] bytes, int from, int length, Decoder<T> decoder) throws IOException {
    if (length > maxLength) {
      return decoder.decode(from, length);
    }
    int hash = hash(bytes, from, length);
    int slot = hash & (entries.length - 1);
    Entry<T> entry = entries[slot];
    if (entry != null && entry.matches(bytes, from, length)) {
      return entry.value;
    }
    T value = decoder.decode(from, length);
    if (lastHashes[slot] == hash) {
      entries[slot] = new Entry<>(Arrays.copyOfRange(bytes, from, from + length), value);
    } else {
      lastHashes[slot] = hash;
    }
    return value;
  }

  private static int hash(byte[] bytes, int from, int length) {
    long hash = length * MIX;
    int i = from;
    for (int last = from + length - Long.BYTES; i <= last; i += Long.BYTES) {
      hash = (hash ^ (long) LONG.get(bytes, i)) * MIX;
      hash ^= hash >>> 32;
    }
    for (; i < from + length; i++) {
      hash = (hash ^ bytes[i]) * MIX;
    }
    return (int) (hash >>> 32);
  }

  private static final class Entry<T> {
    private final byte[] bytes;
    private final T value;

    Entry(byte[] bytes, T value) {
      this.bytes = bytes;
      this.value = value;
    }

    boolean matches(byte[] other, int from, int length) {
      return Arrays.equals(bytes, 0, bytes.length, other, from, from + length);
    }
  }
}
