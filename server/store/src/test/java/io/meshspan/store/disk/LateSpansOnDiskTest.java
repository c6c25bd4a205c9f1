package io.meshspan.store.disk;

import static io.meshspan.store.disk.TestStores.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LateSpansOnDiskTest {
  private static final TraceId TRACE = new TraceId(1, 2);

  /** More than a block of a segment has room for. */
  private static final int MANY = 5_000;

  @TempDir Path directory;

  @Test
  void findsATraceOfSeveralBlocksWithALateRootOnce() throws Exception {
    List<Span> children = IntStream.range(0, MANY).mapToObj(i -> span(10 + i, 1_000 + i)).toList();
    Span root = span(1, 10);
    DiskStoreOptions options = DiskStoreOptions.standard().memTableSpans(MANY);
    try (DiskStore store = TestStores.open(directory, options)) {
      store.append(children);
      await().until(() -> !store.snapshot().segments().isEmpty());
      store.append(List.of(root));
      List<Trace> found = new ArrayList<>();
      store.scan(
          TraceFilter.of(TimeRange.ALWAYS),
          trace -> {
            found.add(trace);
            return TraceVisitor.Next.CONTINUE;
          });
      assertThat(found).hasSize(1);
      assertThat(found.get(0).spans()).hasSize(MANY + 1).doesNotHaveDuplicates().startsWith(root);
    }
  }

  private static Span span(long id, long start) {
    return Span.builder(TRACE, new SpanId(id), "crdt.merge").times(start, start + 5).build();
  }
}
