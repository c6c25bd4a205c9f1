package io.meshspan.sdk.spool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.FilePermissions;
import io.meshspan.log.FrameFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SpoolTest {
  private static final int SMALL = 1 << 16;

  private final SpoolContents contents = new SpoolContents();
  @TempDir Path directory;

  @Test
  void returnsBatchesInOrderAndDeletesReleasedSegments() throws IOException {
    try (Spool spool = contents.open(directory)) {
      SpoolContents.append(spool, "first", "second", "");
      assertThat(spool.isEmpty()).isFalse();

      assertThat(SpoolContents.drain(spool)).containsExactly("first", "second", "");
      assertThat(spool.isEmpty()).isTrue();
      assertThat(spool.bytes()).isZero();
      assertThat(SpoolContents.segments(directory)).isEmpty();
    }
  }

  @Test
  void returnsTheOldestBatchUntilItIsReleased() throws IOException {
    try (Spool spool = contents.open(directory)) {
      SpoolContents.append(spool, "first", "second");
      SpooledBatch first = spool.head().orElseThrow();
      assertThat(spool.head().orElseThrow().payload()).isEqualTo(first.payload());

      assertThat(spool.release(first)).isTrue();
      assertThat(spool.release(first)).as("twice").isFalse();
      assertThat(SpoolContents.drain(spool)).containsExactly("second");
    }
  }

  @Test
  void readsBehindAnUnreleasedBatch() throws IOException {
    try (Spool spool = contents.open(directory)) {
      SpooledBatch first = spool.append(Map.of(SpoolContents.TYPE, 1), "first".getBytes(UTF_8));
      SpoolContents.append(spool, "second");

      SpooledBatch second = spool.after(first).orElseThrow();
      assertThat(second.payload()).isEqualTo("second".getBytes(UTF_8));
      assertThat(spool.after(second)).isEmpty();
      assertThat(spool.release(first)).as("as it was appended").isTrue();
      assertThat(spool.release(second)).isTrue();
      assertThat(spool.isEmpty()).isTrue();
    }
  }

  @Test
  void keepsUnreleasedBatchesAndTheirCountsForTheNextProcess() throws IOException {
    try (Spool spool = contents.open(directory)) {
      SpoolContents.append(spool, "released", "second");
      spool.append(Map.of("gossip.round", 7, "dao.vote", 2), "third".getBytes(UTF_8));
      spool.release(spool.head().orElseThrow());
    }
    try (Spool spool = contents.open(directory)) {
      assertThat(spool.found())
          .isEqualTo(Map.of(SpoolContents.TYPE, 1, "gossip.round", 7, "dao.vote", 2));
      SpoolContents.append(spool, "fourth");
      assertThat(SpoolContents.drain(spool)).containsExactly("second", "third", "fourth");
    }
    try (Spool spool = contents.open(directory)) {
      assertThat(spool.found()).isEmpty();
      assertThat(spool.isEmpty()).isTrue();
    }
  }

  @Test
  void dropsAndReportsTheOldestSpansToStayWithinTheBound() throws IOException {
    String padding = "x".repeat(400);
    try (Spool spool = Spool.open(directory, SMALL, contents)) {
      for (int i = 0; i < 1_000; i++) {
        SpoolContents.append(spool, i + padding);
        assertThat(SpoolContents.bytes(directory)).isEqualTo(spool.bytes()).isLessThan(SMALL);
      }
      List<String> left = SpoolContents.drain(spool);

      int gone = contents.madeRoom.get(SpoolContents.TYPE);
      assertThat(gone + left.size()).isEqualTo(1_000);
      assertThat(left.size()).as("most of the bound is used").isGreaterThan(SMALL / 440 * 7 / 10);
      assertThat(left.get(0)).isEqualTo(gone + padding);
      assertThat(left.get(left.size() - 1)).isEqualTo(999 + padding);
    }
  }

  @Test
  void doesNotHoldADroppedBatch() throws IOException {
    try (Spool spool = Spool.open(directory, SMALL, contents)) {
      SpoolContents.append(spool, "on its way");
      SpooledBatch onItsWay = spool.head().orElseThrow();
      for (int i = 0; i < 100; i++) {
        SpoolContents.append(spool, "x".repeat(3_000));
      }
      assertThat(spool.holds(onItsWay)).isFalse();
      assertThat(spool.release(onItsWay)).isFalse();
    }
  }

  @Test
  void deletesARefusedSegmentWithALaterBatch() throws IOException {
    String text = "x".repeat(3_000);
    try (Spool spool = Spool.open(directory, SMALL, contents)) {
      while (SpoolContents.segments(directory).size() < 2) {
        SpoolContents.append(spool, text);
      }
      Path oldest = SpoolContents.segments(directory).get(0);
      Path inside = makeUndeletable(oldest);
      while (contents.madeRoom.isEmpty()) {
        SpoolContents.append(spool, text);
      }
      assertThat(oldest).exists();
      long others = SpoolContents.bytes(directory) - Files.size(oldest);
      assertThat(spool.bytes()).isGreaterThan(others);

      Files.delete(inside);
      SpoolContents.append(spool, text);
      assertThat(oldest).doesNotExist();
      assertThat(spool.bytes()).isEqualTo(SpoolContents.bytes(directory));
    }
  }

  @Test
  void opensDespiteAReleasedSegmentThatCannotBeDeleted() throws IOException {
    try (Spool spool = Spool.open(directory, SMALL, contents)) {
      while (SpoolContents.segments(directory).size() < 3) {
        SpoolContents.append(spool, "x".repeat(3_000));
      }
      Path oldest = SpoolContents.segments(directory).get(0);
      while (Files.exists(oldest)) {
        spool.release(spool.head().orElseThrow());
      }
      spool.release(spool.head().orElseThrow());
      makeUndeletable(oldest);
    }
    try (Spool spool = contents.open(directory)) {
      assertThat(spool.found()).isNotEmpty();
      assertThat(SpoolContents.drain(spool)).hasSize(spool.found().get(SpoolContents.TYPE));
    }
  }

  /** Every system refuses to delete a directory with a file in it, as Windows does an open file. */
  private static Path makeUndeletable(Path segment) throws IOException {
    Files.deleteIfExists(segment);
    return Files.createFile(Files.createDirectory(segment).resolve("inside"));
  }

  @Test
  void onMacosFlushesTheDriveCacheEvenIfInterrupted() throws IOException {
    Path events = directory.resolve("events.jfr");
    String osName = System.setProperty("os.name", "Mac OS X");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
      recording.start();
      try (Spool spool = contents.open(directory.resolve("spool"))) {
        SpoolContents.append(spool, "one");
        Thread.currentThread().interrupt();
      } finally {
        assertThat(Thread.interrupted()).as("still interrupted").isTrue();
      }
      recording.dump(events);
    } finally {
      System.setProperty("os.name", osName);
    }
    assertThat(RecordingFile.readAllEvents(events))
        .extracting(event -> event.getString("path"))
        .containsExactly(SpoolContents.segments(directory).get(0).toString());
  }

  @Test
  void appliesASmallerBoundToExistingSegments() throws IOException {
    try (Spool spool = contents.open(directory)) {
      for (int i = 0; i < 300; i++) {
        SpoolContents.append(spool, "x".repeat(1_000));
      }
    }
    try (Spool spool = Spool.open(directory, SMALL, contents)) {
      assertThat(SpoolContents.bytes(directory)).isLessThan(SMALL);
      assertThat(
              contents.madeRoom.getOrDefault(SpoolContents.TYPE, 0)
                  + SpoolContents.drain(spool).size())
          .isEqualTo(300);
    }
  }

  @Test
  void rejectsOversizedBatches() throws IOException {
    try (Spool spool = Spool.open(directory, SMALL, contents)) {
      byte[] most = new byte[spool.mostPayloadBytes()];
      spool.append(Map.of("a", 1), most);
      assertThatThrownBy(() -> spool.append(Map.of("a", 1), new byte[most.length + 1]))
          .isInstanceOf(IllegalArgumentException.class);
      assertThat(spool.head()).isPresent();
    }
  }

  @Test
  void readsTheCompleteFramesOfATruncatedSegment() throws IOException {
    byte[] whole = fiveFrames();
    List<Integer> ends = ends(whole);
    for (int length = 0; length <= whole.length; length++) {
      Path copy = copy("cut-" + length, java.util.Arrays.copyOf(whole, length));
      int cut = length;
      int complete = (int) ends.stream().filter(end -> end <= cut).count();
      int torn = cut - (complete == 0 ? 0 : ends.get(complete - 1));
      try (Spool spool = contents.open(copy)) {
        assertThat(spool.damagedBytes()).isEqualTo(torn);
        assertThat(spool.found().getOrDefault(SpoolContents.TYPE, 0)).isEqualTo(complete);
        assertThat(SpoolContents.drain(spool))
            .isEqualTo(List.of("one", "two", "three", "four", "five").subList(0, complete));
      }
    }
    assertThat(contents.damaged).as("what was torn was never counted in").isEmpty();
  }

  @Test
  void aFlippedBitCostsOneBatch() throws IOException {
    byte[] whole = fiveFrames();
    List<Integer> ends = ends(whole);
    for (int at = 0; at < whole.length; at++) {
      byte[] flipped = whole.clone();
      flipped[at] ^= (byte) (1 << (at % 8));
      int byteAt = at;
      int hit = (int) ends.stream().filter(end -> end <= byteAt).count();
      List<String> others = new ArrayList<>(List.of("one", "two", "three", "four", "five"));
      others.remove(hit);
      try (Spool spool = contents.open(copy("flip-" + at, flipped))) {
        assertThat(SpoolContents.drain(spool)).as("byte %s", at).isEqualTo(others);
        assertThat(spool.damagedBytes())
            .isEqualTo(ends.get(hit) - (hit == 0 ? 0 : ends.get(hit - 1)));
      }
    }
  }

  @Test
  void reportsBatchesThatAreDamagedWhileTheyWait() throws IOException {
    try (Spool spool = contents.open(directory)) {
      SpoolContents.append(spool, "one", "two", "three");
      Path segment = SpoolContents.segments(directory).get(0);
      byte[] bytes = Files.readAllBytes(segment);
      bytes[ends(bytes).get(0) + 20] ^= 1;
      Files.write(segment, bytes);

      assertThat(SpoolContents.drain(spool)).containsExactly("one", "three");
      assertThat(contents.damaged).isEqualTo(Map.of(SpoolContents.TYPE, 1));
    }
  }

  @Test
  void resendsTheOldestSegmentWithoutItsProgress() throws IOException {
    try (Spool spool = contents.open(directory)) {
      SpoolContents.append(spool, "one", "two");
      spool.release(spool.head().orElseThrow());
    }
    Files.write(directory.resolve("1/progress"), new byte[] {1, 2, 3});
    try (Spool spool = contents.open(directory)) {
      assertThat(SpoolContents.drain(spool)).containsExactly("one", "two");
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "Linux alone has a device that is always full.")
  void failsOnAFullDiskAndContinuesAfterwards() throws IOException {
    try (Spool spool = contents.open(directory)) {
      // Each write to this device answers that no space is left.
      Files.createSymbolicLink(
          directory.resolve("1/00000000000000000001.spool"), Path.of("/dev/full"));

      assertThatThrownBy(() -> SpoolContents.append(spool, "one"))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("No space left");
      assertThat(spool.isEmpty()).isTrue();
      SpoolContents.append(spool, "one", "two");
      assertThat(SpoolContents.drain(spool)).containsExactly("one", "two");
    }
  }

  @Test
  void onlyTheOwnerCanRead() throws IOException {
    FilePermissions.assumeSupported(directory);
    Path spoolDirectory = directory.resolve("deep/spool");
    try (Spool spool = contents.open(spoolDirectory)) {
      SpoolContents.append(spool, "one");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(spoolDirectory)))
          .isEqualTo("rwx------");
    }
  }

  private byte[] fiveFrames() throws IOException {
    Path source = directory.resolve("source");
    try (Spool spool = contents.open(source)) {
      SpoolContents.append(spool, "one", "two", "three", "four", "five");
    }
    return Files.readAllBytes(SpoolContents.segments(source).get(0));
  }

  private static List<Integer> ends(byte[] segment) {
    List<Integer> ends = new ArrayList<>();
    for (int at = 0; at < segment.length; ) {
      at += FrameFormat.HEADER_BYTES + ByteBuffer.wrap(segment).getInt(at + 8);
      ends.add(at);
    }
    return ends;
  }

  private Path copy(String name, byte[] segment) throws IOException {
    Path folder = Files.createDirectories(directory.resolve(name).resolve("1"));
    Files.write(folder.resolve("00000000000000000001.spool"), segment);
    return directory.resolve(name);
  }
}
