package io.meshspan.mesh.ebpf;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The program {@code message_policy}, which decides whether a message is forwarded and counts
 * messages by size. Thread-safe.
 */
interface PolicyProgram extends AutoCloseable {
  /** {@code struct message} in message_policy.bpf.c */
  int CONTEXT_BYTES = 16;

  int SIZES = 32;
  int TYPE = 8;
  int PASSES = 1;

  int verdict(int bytes, int hop, int type);

  ProgramRunStatistics totals();

  long instructions();

  @Override
  default void close() {}

  static ByteBuffer context(int bytes, int hop, int type) {
    return ByteBuffer.allocate(CONTEXT_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(0, bytes)
        .putInt(Integer.BYTES, hop)
        .putInt(TYPE, type);
  }
}
