package io.meshspan.backend.receive.ingest;

import java.util.function.LongPredicate;

/**
 * Limits of the receivers.
 *
 * @param messageBytes of a message, both as received and decompressed; at most 1 GiB
 * @param spanBytes of a span in protobuf
 * @param inFlightBytes of all messages that are being received, decoded or stored; clients retry
 *     the others later
 * @param hasRoom whether the heap has room for so many more bytes
 */
public record ReceiveLimits(
    int messageBytes, int spanBytes, long inFlightBytes, LongPredicate hasRoom) {
  /** As OTLP recommends. */
  public static final int DEFAULT_MESSAGE_BYTES = 64 << 20;

  public static final int MAX_MESSAGE_BYTES = 1 << 30;

  /** Decoded spans take several times their encoded size, and the store up to half of the heap. */
  private static final int HEAP_PER_BYTE_IN_FLIGHT = 12;

  /** Leaves room for other messages beside the largest one. */
  private static final int HEAP_PER_MESSAGE_BYTE = 15;

  public ReceiveLimits {
    if (messageBytes < 1 || spanBytes < 1) {
      throw new IllegalArgumentException("the limits of receivers must be at least 1");
    }
    if (messageBytes > Math.min(MAX_MESSAGE_BYTES, inFlightBytes)) {
      throw new IllegalArgumentException("messageBytes must not exceed inFlightBytes or 1 GiB");
    }
  }

  /** Creates limits that do not depend on the heap's usage. */
  public ReceiveLimits(int messageBytes, int spanBytes, long inFlightBytes) {
    this(messageBytes, spanBytes, inFlightBytes, bytes -> true);
  }

  public ReceiveLimits guardedBy(HeapGuard heap) {
    return new ReceiveLimits(messageBytes, spanBytes, inFlightBytes, heap::hasRoom);
  }

  /** The default limits for this JVM's heap. */
  public static ReceiveLimits standard() {
    return of(DEFAULT_MESSAGE_BYTES, Runtime.getRuntime().maxMemory());
  }

  /** Returns the limits for a heap size. The message limit is lowered if the heap is too small. */
  public static ReceiveLimits of(int messageBytes, long heapBytes) {
    long fitting = Math.max(1, (heapBytes / HEAP_PER_MESSAGE_BYTE) >> 20) << 20;
    return new ReceiveLimits(
        (int) Math.min(messageBytes, fitting),
        1 << 20,
        Math.max(fitting, heapBytes / HEAP_PER_BYTE_IN_FLIGHT));
  }

  /**
   * The {@code -Xmx} that such messages need, in bytes. Some garbage collectors reserve a part of
   * it.
   */
  public static long heapFor(int messageBytes) {
    return (HEAP_PER_MESSAGE_BYTE + 1L) * messageBytes;
  }
}
