package io.meshspan.backend;

import io.meshspan.backend.receive.ingest.ReceiveLimits;

/** The size limit for a request with spans, before and after decompression, on a given heap. */
public record MessageLimit(int wantedBytes, long heapBytes) {
  public static final int DEFAULT_BYTES = ReceiveLimits.DEFAULT_MESSAGE_BYTES;
  public static final int MAX_BYTES = ReceiveLimits.MAX_MESSAGE_BYTES;

  /** The limit that applies: less than wanted if the heap is too small. */
  public int bytes() {
    return receiveLimits().messageBytes();
  }

  /** The {@code -Xmx} that the wanted limit needs. */
  public long neededHeapBytes() {
    return ReceiveLimits.heapFor(wantedBytes);
  }

  ReceiveLimits receiveLimits() {
    return ReceiveLimits.of(wantedBytes, heapBytes);
  }
}
