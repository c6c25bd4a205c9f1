package io.meshspan.store.disk;

import static io.meshspan.store.disk.TestStores.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.log.FileOutput;
import io.meshspan.store.AppendOutcome.Reason;
import io.meshspan.store.AppendOutcome.Refused;
import io.meshspan.store.AppendOutcome.Stored;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real files with a quota that causes partial writes, as a full disk does. */
final class FullDiskTest {
  private final AtomicLong freeBytes = new AtomicLong(Long.MAX_VALUE);
  @TempDir Path directory;

  @Test
  void rejectsBatchesWhileTheDiskIsFullAndStillAnswersQueries() throws Exception {
    try (DiskStore store = open(1_000)) {
      assertThat(store.append(List.of(NumberedSpans.of(0)))).isEqualTo(new Stored(1, 0, 0));
      freeBytes.set(50);
      assertThat(store.append(List.of(NumberedSpans.of(1)))).isEqualTo(new Refused(Reason.FULL));
      assertThat(store.append(List.of(NumberedSpans.of(1)))).isEqualTo(new Refused(Reason.FULL));
      assertThat(store.writeError())
          .hasValueSatisfying(text -> assertThat(text).contains("No space"));
      assertThat(store.trace(NumberedSpans.trace(0)).orElseThrow().spans())
          .containsExactly(NumberedSpans.of(0));
      freeBytes.set(Long.MAX_VALUE);
      assertThat(store.append(List.of(NumberedSpans.of(1)))).isEqualTo(new Stored(1, 0, 0));
      assertThat(store.writeError()).isEmpty();
    }
    try (DiskStore again = open(1_000)) {
      assertThat(again.recovery().skipped()).isEmpty();
      assertThat(again.trace(NumberedSpans.trace(0)).orElseThrow().spans())
          .containsExactly(NumberedSpans.of(0), NumberedSpans.of(1));
    }
  }

  @Test
  void keepsLogsUntilTheDiskHasRoomForASegment() throws Exception {
    int accepted = 0;
    try (DiskStore store = open(10)) {
      freeBytes.set(4_000);
      for (int number = 0; number < 100; number++) {
        if (!(store.append(List.of(NumberedSpans.of(number))) instanceof Stored)) {
          break;
        }
        accepted++;
      }
    }
    assertThat(accepted).isBetween(4, 99);
    freeBytes.set(Long.MAX_VALUE);
    try (DiskStore again = open(10)) {
      assertThat(again.recovery()).isEqualTo(new Recovery(accepted, List.of()));
      // The next append triggers the flush of the recovered spans.
      for (int number = 0; number < 20; number++) {
        assertThat(again.append(List.of(NumberedSpans.of(number)))).isInstanceOf(Stored.class);
      }
      await().until(() -> !again.snapshot().segments().isEmpty());
      assertThat(again.writeError()).isEmpty();
      assertThat(again.counts().spans()).isEqualTo(Math.max(accepted, 20));
    }
  }

  @Test
  void keepsTheLogIfNoSegmentCanBeWrittenOnClose() throws Exception {
    try (DiskStore store = open(Integer.MAX_VALUE)) {
      store.append(NumberedSpans.first(GroupCommit.MIN_FLUSHED_ON_CLOSE));
      freeBytes.set(50);
    }
    freeBytes.set(Long.MAX_VALUE);
    try (DiskStore again = open(Integer.MAX_VALUE)) {
      assertThat(again.segmentSpans()).isZero();
      assertThat(again.recovery())
          .isEqualTo(new Recovery(GroupCommit.MIN_FLUSHED_ON_CLOSE, List.of()));
    }
  }

  @Test
  void rewritesASegmentThatCannotBeReadBack() throws Exception {
    AtomicBoolean isDamaged = new AtomicBoolean(true);
    FileOperations damaging =
        file -> {
          FileOutput real = TestStores.unsynced(file);
          boolean isSegment = isDamaged.get() && !file.toString().endsWith(".log");
          return isSegment ? new Zeroes(real) : real;
        };
    DiskStoreOptions options = DiskStoreOptions.standard().memTableSpans(1);
    try (DiskStore store = TestStores.open(directory, options, damaging, Clock.systemUTC())) {
      store.append(List.of(NumberedSpans.of(0)));
      await().until(() -> store.writeError().isPresent());
      assertThat(new StoreFiles(directory).segments()).isEmpty();
      isDamaged.set(false);
      store.maintain();
      await().until(() -> store.segmentSpans() == 1 && store.writeError().isEmpty());
    }
  }

  private DiskStore open(int memTableSpans) throws IOException {
    return TestStores.open(
        directory,
        DiskStoreOptions.standard().memTableSpans(memTableSpans),
        file -> new Limited(TestStores.unsynced(file)),
        Clock.systemUTC());
  }

  private final class Limited implements FileOutput {
    private final FileOutput real;

    Limited(FileOutput real) {
      this.real = real;
    }

    @Override
    public void write(byte[] bytes) throws IOException {
      int fits = (int) Math.min(bytes.length, Math.max(0, freeBytes.getAndAdd(-bytes.length)));
      real.write(Arrays.copyOf(bytes, fits));
      if (fits < bytes.length) {
        throw new IOException("No space left on device");
      }
    }

    @Override
    public void sync() throws IOException {
      real.sync();
    }

    @Override
    public void close() throws IOException {
      real.close();
    }
  }

  /** Writes zeros instead of the given bytes. */
  private record Zeroes(FileOutput real) implements FileOutput {
    @Override
    public void write(byte[] bytes) throws IOException {
      real.write(new byte[bytes.length]);
    }

    @Override
    public void sync() throws IOException {
      real.sync();
    }

    @Override
    public void close() throws IOException {
      real.close();
    }
  }
}
