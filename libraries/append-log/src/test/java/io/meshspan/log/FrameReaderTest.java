package io.meshspan.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.log.FrameReader.Frame;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FrameReaderTest {
  private static final int MARKER = 0x4D535350;

  @TempDir Path directory;

  static List<FrameFormat> formats() {
    return List.of(
        new FrameFormat(MARKER, false, 0, 64 << 20), new FrameFormat(MARKER, true, 2, 64 << 20));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void readsEveryFrameButTheDamagedOnes(FrameFormat format) throws IOException {
    long seed = Long.getLong("test.seed", 20_261_223L);
    Random random = new Random(seed);
    for (int round = 0; round < 200; round++) {
      List<byte[]> bodies = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        byte[] body = new byte[3 + random.nextInt(i == 7 ? 20_000 : 600)];
        random.nextBytes(body);
        bodies.add(body);
      }
      byte[] log = log(format, bodies);
      List<ByteBuffer> intact = new ArrayList<>();
      int position = 0;
      for (byte[] body : bodies) {
        int end = position + FrameFormat.HEADER_BYTES + body.length;
        if (random.nextInt(4) == 0) {
          log[position + random.nextInt(end - position)] ^= (byte) (1 + random.nextInt(255));
        } else {
          intact.add(ByteBuffer.wrap(body));
        }
        position = end;
      }
      assertThat(read(format, log)).as("seed %d, round %d", seed, round).isEqualTo(intact);
    }
  }

  /** The longer text has more starts than a search keeps in memory. */
  @ParameterizedTest
  @ValueSource(ints = {100_000, 13 << 20})
  @Tag("slow")
  void findsTheFrameBehindTextThatRepeatsTheStartOfAFrame(int length) throws IOException {
    FrameFormat format = formats().get(0);
    byte[] next = {1, 2, 3};
    byte[] log = log(format, List.of(starts(format, length).array(), next));
    log[20]++;
    assertThat(read(format, log)).containsExactly(ByteBuffer.wrap(next));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void aFrameWithinTheTextOfAnotherIsNotReadOnItsOwn(FrameFormat format) throws IOException {
    int position = 2 * FrameFormat.HEADER_BYTES + 3;
    byte[] outer = format.frame(position, new byte[] {1, 2, 3});
    byte[] log = log(format, List.of(new byte[] {4, 5, 6}, outer));
    log[0]++;
    assertThat(read(format, log)).containsExactly(ByteBuffer.wrap(outer));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void workGrowsWithTheLengthOfTheLogWhateverItsText(FrameFormat format) throws IOException {
    long once = bytesReadOf(format, starts(format, 1 << 18).array(), 0);
    long fourTimes = bytesReadOf(format, starts(format, 1 << 20).array(), 0);
    assertThat(fourTimes).isLessThan(5 * once);
  }

  @ParameterizedTest
  @MethodSource("formats")
  void tornFramesBetweenValidOnesAreNotEachReadToTheirEnd(FrameFormat format) throws IOException {
    ByteBuffer log = ByteBuffer.wrap(starts(format, 36 * 1_000).array());
    for (int at = 12; at < log.limit(); at += 36) {
      log.put(at, format.frame(at, new byte[12]));
    }

    assertThat(bytesReadOf(format, log.array(), 1_000)).isLessThan(4L * log.limit());
  }

  /** Counts the bytes that are read of a log with this many valid frames. */
  private long bytesReadOf(FrameFormat format, byte[] log, int frames) throws IOException {
    Path file = Files.write(directory.resolve("log"), log);
    long[] count = new long[1];
    RandomAccessFile counting =
        new RandomAccessFile(file.toFile(), "r") {
          @Override
          public int read(byte[] into, int offset, int most) throws IOException {
            int read = super.read(into, offset, most);
            count[0] += read;
            return read;
          }
        };
    try (FrameReader reader = new FrameReader(format, file, counting)) {
      long end = 0;
      for (int i = 0; i < frames; i++) {
        end = reader.next(end).orElseThrow().end();
      }
      assertThat(reader.next(end)).isEmpty();
    }
    return count[0];
  }

  /** Headers of frames that all seem to end with the text. */
  private static ByteBuffer starts(FrameFormat format, int length) {
    ByteBuffer text = ByteBuffer.allocate(length);
    while (text.remaining() > FrameFormat.HEADER_BYTES + 2) {
      int left = text.remaining() - FrameFormat.HEADER_BYTES - format.uncountedBytes();
      text.putInt(MARKER).putInt(left).putInt(left);
    }
    return text;
  }

  private static byte[] log(FrameFormat format, List<byte[]> bodies) {
    ByteBuffer log =
        ByteBuffer.allocate(
            bodies.stream().mapToInt(body -> FrameFormat.HEADER_BYTES + body.length).sum());
    bodies.forEach(body -> log.put(format.frame(log.position(), body)));
    return log.array();
  }

  private List<ByteBuffer> read(FrameFormat format, byte[] log) throws IOException {
    List<ByteBuffer> bodies = new ArrayList<>();
    try (FrameReader reader = new FrameReader(format, Files.write(directory.resolve("log"), log))) {
      Optional<Frame> frame = reader.next(0);
      while (frame.isPresent()) {
        bodies.add(ByteBuffer.wrap(frame.get().body()));
        frame = reader.next(frame.get().end());
      }
    }
    return bodies;
  }
}
