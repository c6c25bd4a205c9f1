package io.meshspan.store.segment;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The blocks that one scan or merge has read last. Traces that continue in another segment are
 * neighbours there too, and would each decode the same block. Not thread-safe.
 */
public final class BlockCache {
  private static final int MAX_BLOCKS = 6;

  private record Key(Segment segment, int block) {}

  /** Least recently used first. */
  private final Map<Key, Optional<BlockTraces>> blocks = new LinkedHashMap<>(16, 0.75f, true);

  Optional<BlockTraces> get(Segment segment, int block, Supplier<Optional<BlockTraces>> read) {
    Optional<BlockTraces> traces =
        blocks.computeIfAbsent(new Key(segment, block), any -> read.get());
    if (blocks.size() > MAX_BLOCKS) {
      blocks.remove(blocks.keySet().iterator().next());
    }
    return traces;
  }
}
