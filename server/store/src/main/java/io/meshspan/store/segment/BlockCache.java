package io.meshspan.store.segment;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An LRU cache of decoded blocks for one scan or merge. Adjacent traces that continue in another
 * segment are adjacent there too, and would each decode the same block. Not thread-safe.
 */
public final class BlockCache {
  private static final int MAX_BLOCKS = 6;

  private record Key(Segment segment, int block) {}

  /** Least recently used first. */
  private final Map<Key, Optional<BlockTraceReader>> blocks = new LinkedHashMap<>(16, 0.75f, true);

  Optional<BlockTraceReader> get(
      Segment segment, int block, Supplier<Optional<BlockTraceReader>> read) {
    Optional<BlockTraceReader> traces =
        blocks.computeIfAbsent(new Key(segment, block), any -> read.get());
    if (blocks.size() > MAX_BLOCKS) {
      blocks.remove(blocks.keySet().iterator().next());
    }
    return traces;
  }
}
