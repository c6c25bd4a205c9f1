package io.meshspan.store.memtable;

import java.util.Arrays;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * The chunks and pages of flushed memtables, for reuse. A memtable outlives the young generation,
 * so new chunks would fill the old one and cause full collections. Thread-safe.
 */
public final class ChunkPool {
  /** Enough for one memtable of the default size, with the batch that filled it. */
  private static final int MAX_CHUNKS = 288;

  static final int PAGE_BYTES = 32 << 10;

  /** 16 MiB. A burst of large spans must not keep its memory. */
  private static final int MAX_PAGES = 512;

  private final Queue<RowChunk> free = new ArrayBlockingQueue<>(MAX_CHUNKS);
  private final Queue<byte[]> freePages = new ArrayBlockingQueue<>(MAX_PAGES);

  RowChunk take() {
    return Objects.requireNonNullElseGet(free.poll(), RowChunk::new);
  }

  void give(RowChunk chunk) {
    Arrays.fill(chunk.pages, null);
    free.offer(chunk);
  }

  byte[] takePage() {
    return Objects.requireNonNullElseGet(freePages.poll(), () -> new byte[PAGE_BYTES]);
  }

  void givePage(byte[] page) {
    freePages.offer(page);
  }
}
