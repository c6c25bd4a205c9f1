package io.meshspan.store.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.store.memtable.ChunkPool;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TracePartsTest {
  @Test
  void aJoinGivesUpWhenTheTraceExceedsItsHeapLimit() {
    MemTable source = new MemTable(100, new ChunkPool());
    source.append(NumberedSpans.first(4), List.of());
    TraceId id = NumberedSpans.trace(0);

    assertThat(TraceParts.join(List.of(source), id, new BlockCache(), 100_000)).hasSize(4);
    assertThatThrownBy(() -> TraceParts.join(List.of(source), id, new BlockCache(), 1_000))
        .hasMessageContaining("too large for the heap");
  }
}
