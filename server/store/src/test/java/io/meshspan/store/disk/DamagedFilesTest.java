package io.meshspan.store.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.log.FrameFormat;
import io.meshspan.store.model.Span;
import io.meshspan.store.segment.DamagedSegmentException;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.SegmentLineage;
import io.meshspan.store.segment.SegmentWriter;
import io.meshspan.store.segment.TestSegments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DamagedFilesTest {
  private static final int BATCHES = 12;

  @TempDir Path directory;

  @Test
  @Tag("slow")
  void readsATruncatedLogUpToTheCutAndReportsTheRest() throws Exception {
    byte[] whole = log();
    List<Integer> ends = frameEnds(whole);
    Path file = newFile(whole);
    for (int cut = whole.length - 1; cut >= 0; cut--) {
      try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
        log.setLength(cut);
      }
      List<Span> read = new ArrayList<>();
      long skippedBytes =
          LogReader.replay(file, read::addAll).stream().mapToLong(Recovery.Skipped::bytes).sum();
      int at = cut;
      int before = (int) ends.stream().filter(end -> end <= at).count();
      int safe = before == 0 ? 0 : ends.get(before - 1);
      assertThat(read).as("cut at %d", cut).isEqualTo(spans(0, before));
      assertThat(skippedBytes).as("cut at %d", cut).isEqualTo(cut - safe);
    }
  }

  @Test
  void rejectsTruncatedSegments() throws Exception {
    byte[] whole = segment();
    for (int cut = 0; cut < whole.length; cut++) {
      Path file = newFile(Arrays.copyOf(whole, cut));
      assertThatThrownBy(() -> Segment.open(file, 1))
          .as("cut at %d", cut)
          .isInstanceOf(DamagedSegmentException.class);
    }
  }

  @Test
  void reportsAFlippedBitInASegmentAndNeverInventsSpans() throws Exception {
    byte[] whole = segment();
    List<Span> sent = spans(0, BATCHES);
    for (int bit = 0; bit < whole.length * 8; bit++) {
      byte[] flipped = whole.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      try {
        Segment segment = TestSegments.open(1, flipped);
        List<Span> read = new ArrayList<>();
        segment.oldestFirst().forEachRemaining(part -> read.addAll(part.spans().get()));
        assertThat(sent).as("bit %d", bit).containsAll(read);
        // The header's version byte is not read; the footer's version counts.
        boolean reported = !segment.damagedBlocks().isEmpty() || bit / 8 == 4;
        assertThat(reported).as("bit %d", bit).isTrue();
      } catch (DamagedSegmentException reported) {
        assertThat(reported).hasMessageMatching("the .*|section .*");
      }
    }
  }

  @Test
  @Tag("slow")
  void aFlippedBitInALogCostsOneBatchAndIsReported() throws Exception {
    byte[] whole = log();
    List<Span> sent = spans(0, BATCHES);
    Path file = newFile(whole);
    for (int bit = 0; bit < whole.length * 8; bit += 3) {
      byte[] flipped = whole.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      Files.write(file, flipped, StandardOpenOption.WRITE); // in place: truncating is slow
      List<Span> read = new ArrayList<>();
      assertThat(LogReader.replay(file, read::addAll)).as("bit %d", bit).hasSize(1);
      assertThat(read).as("bit %d", bit).hasSize(BATCHES - 1);
      assertThat(sent).as("bit %d", bit).containsAll(read);
    }
  }

  @Test
  @Tag("slow")
  void neverInventsSpansFromDamagedFiles() throws Exception {
    long seed = Long.getLong("test.seed", 20_261_127L);
    Random random = new Random(seed);
    byte[] segment = segment();
    byte[] log = log();
    for (int round = 0; round < 60; round++) {
      Path store = Files.createTempDirectory(directory, "noisy");
      Path hour = Files.createDirectory(store.resolve("2026-11-25T14"));
      Files.write(hour.resolve("00000000000000000001.segment"), corrupted(segment, random));
      Files.write(store.resolve("00000000000000000002.log"), corrupted(log, random));
      try (DiskStore opened = TestStores.open(store, DiskStoreOptions.standard())) {
        assertThat(opened.recovery().skipped()).as("seed %d", seed).isNotEmpty();
        for (int number = 0; number < BATCHES; number++) {
          opened
              .trace(NumberedSpans.trace(number))
              .ifPresent(
                  trace ->
                      assertThat(spans(0, BATCHES)).as("seed %d", seed).containsAll(trace.spans()));
        }
        // Spans in damaged blocks are still counted, and may also be in the log.
        assertThat(opened.counts().spans()).isLessThanOrEqualTo(2 * BATCHES);
      }
    }
  }

  /**
   * Always a new file: Windows cannot overwrite a mapped one, and ext4 flushes a file that is
   * overwritten.
   */
  private Path newFile(byte[] bytes) throws IOException {
    return Files.write(Files.createTempFile(directory, "damaged", null), bytes);
  }

  private static byte[] corrupted(byte[] whole, Random random) {
    byte[] bytes = whole.clone();
    for (int i = 0; i < 3; i++) {
      bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
    }
    return bytes;
  }

  private byte[] log() throws Exception {
    Path store = Files.createTempDirectory(directory, "log");
    try (DiskStore opened = TestStores.open(store, DiskStoreOptions.standard())) {
      for (int number = 0; number < BATCHES; number++) {
        opened.append(spans(number, number + 1));
      }
    }
    return Files.readAllBytes(store.resolve("00000000000000000001.log"));
  }

  private static byte[] segment() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (SegmentWriter writer = new SegmentWriter(bytes::write)) {
      for (int first = 0; first < BATCHES; first += 4) {
        writer.add(NumberedSpans.trace(first), spans(first, first + 4));
      }
      writer.finish(new SegmentLineage(BATCHES / 4, 0, List.of(), List.of()));
    }
    return bytes.toByteArray();
  }

  private static List<Integer> frameEnds(byte[] whole) {
    List<Integer> ends = new ArrayList<>();
    int position = 0;
    while (position < whole.length) {
      position += FrameFormat.HEADER_BYTES + 2 + ByteBuffer.wrap(whole).getInt(position + 4);
      ends.add(position);
    }
    return ends;
  }

  private static List<Span> spans(int from, int to) {
    List<Span> spans = new ArrayList<>();
    for (int number = from; number < to; number++) {
      spans.add(NumberedSpans.of(number));
    }
    return spans;
  }
}
