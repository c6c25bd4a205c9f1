package io.meshspan.store.memtable;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * The chunks of flushed memtables, for reuse. A memtable outlives the young generation, so new
 * chunks would fill the old one and cause full collections. Thread-safe.
 */
public final class ChunkPool {
  /** Enough for one memtable of the default size, with the batch that filled it. */
  private static final int MAX_CHUNKS = 288;

  /** A burst of large spans must not keep its memory. */
  private static final int MAX_DETAILS_BYTES = 512 * RowChunk.ROWS;

  private final Queue<RowChunk> free = new ArrayBlockingQueue<>(MAX_CHUNKS);

  RowChunk take() {
    return Objects.requireNonNullElseGet(free.poll(), RowChunk::new);
  }

  void give(RowChunk chunk) {
    if (chunk.capacity() <= MAX_DETAILS_BYTES) {
      free.offer(chunk);
    }
  }
}
