package io.meshspan.store.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotLeaseTest {
  @TempDir Path directory;

  @Test
  void aSlowScanKeepsItsRowsWhileLaterMemtablesReuseMemory() throws IOException {
    List<Span> all = NumberedSpans.first(4_000);
    List<Span> scanned = new ArrayList<>();
    try (DiskStore store =
        TestStores.open(directory, DiskStoreOptions.standard().memTableSpans(1_000))) {
      store.append(all.subList(0, 996));
      MemTable first = store.snapshot().active();

      store.scan(
          TraceFilter.of(TimeRange.ALWAYS),
          trace -> {
            for (int end = 1_000; end <= all.size() && scanned.isEmpty(); end += 1_000) {
              long flushed = end;
              store.append(all.subList(end - 1_000, end));
              TestStores.await().until(() -> store.segmentSpans() == flushed);
            }
            scanned.addAll(0, trace.spans());
            return TraceVisitor.Next.CONTINUE;
          });

      assertThat(scanned).isEqualTo(all.subList(0, 996));
      assertThat(first.tryRetain()).as("readable after its last query").isFalse();
    }
  }
}
