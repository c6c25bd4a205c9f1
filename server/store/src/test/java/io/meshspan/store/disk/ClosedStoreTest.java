package io.meshspan.store.disk;

import static io.meshspan.store.disk.GroupCommit.MIN_FLUSHED_ON_CLOSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Closing and reopening a store. */
final class ClosedStoreTest {
  @TempDir Path directory;

  private DiskStore reopenedWith(int spans) throws IOException {
    try (DiskStore store = TestStores.open(directory, DiskStoreOptions.standard())) {
      store.append(NumberedSpans.first(spans));
    }
    return TestStores.open(directory, DiskStoreOptions.standard());
  }

  @Test
  void manySpansAreInASegmentAndNoLogIsLeft() throws IOException {
    try (DiskStore store = reopenedWith(MIN_FLUSHED_ON_CLOSE)) {
      assertThat(store.segmentSpans()).isEqualTo(MIN_FLUSHED_ON_CLOSE);
      assertThat(new StoreFiles(directory).logs()).isEmpty();
      assertThat(store.recovery()).isEqualTo(new Recovery(MIN_FLUSHED_ON_CLOSE, List.of()));
      assertThat(store.trace(NumberedSpans.trace(0)).orElseThrow().spans())
          .isEqualTo(NumberedSpans.first(4));
    }
  }

  @Test
  void opensADirectoryOnlyOnceAtATime() throws Exception {
    DiskStoreOptions options = DiskStoreOptions.standard();
    DiskStore first = TestStores.open(directory, options);
    assertThatThrownBy(() -> TestStores.open(directory, options))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("in use by process " + ProcessHandle.current().pid());
    first.close();
    DiskStore second = TestStores.open(directory, options);
    second.close();
    assertThat(second.recovery()).isEqualTo(new Recovery(0, List.of()));
  }

  @Test
  void fewSpansStayInTheLog() throws IOException {
    try (DiskStore store = reopenedWith(MIN_FLUSHED_ON_CLOSE - 1)) {
      assertThat(store.segmentSpans()).isZero();
      assertThat(store.counts().spans()).isEqualTo(MIN_FLUSHED_ON_CLOSE - 1);
    }
  }
}
