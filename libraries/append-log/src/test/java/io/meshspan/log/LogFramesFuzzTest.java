package io.meshspan.log;

import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The first byte selects the format. A log is accepted if it ends with a valid frame. */
final class LogFramesFuzzTest extends FuzzTarget {
  private static final int MARKER = 0x4D535350;
  private static final int REPAIR = 0x3F3F3F3F;
  private static final List<FrameFormat> FORMATS = FrameReaderTest.formats();

  private Path path;
  private RandomAccessFile file;
  private byte[] log;

  LogFramesFuzzTest() {
    super(Mutator.Syntax.BINARY);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    FrameFormat format = FORMATS.get(input.length > 0 ? input[0] & 1 : 0);
    log = repaired(format, input);
    FrameReader reader = new FrameReader(format, path, file);
    long end = 0;
    for (var frame = reader.next(0); frame.isPresent(); frame = reader.next(end)) {
      if (frame.get().position() < end) {
        throw new AssertionError("frames overlap");
      }
      end = frame.get().end();
    }
    return end > 0 && end == log.length;
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return List.of(
        frames(0, 3, 9, 0), frames(1, 3, 5, 0), frames(0, 2, 4, 20), frames(1, 2, 30, 50));
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many frames",
        scale -> frames(0, 100 * scale, 100, 0),
        "long frame",
        scale -> frames(0, 1, 10_000 * scale, 0),
        "torn frames between",
        scale -> frames(0, 100 * scale, 10, 1_000 * scale));
  }

  @BeforeEach
  void openFileInMemory(@TempDir Path directory) throws IOException {
    path = directory.resolve("log");
    file =
        new RandomAccessFile(path.toFile(), "rw") {
          private int position;

          @Override
          public long length() {
            return log.length;
          }

          @Override
          public void seek(long to) {
            position = (int) to;
          }

          @Override
          public int read(byte[] into, int offset, int count) {
            System.arraycopy(log, position, into, offset, count);
            position += count;
            return count;
          }
        };
    file.close();
  }

  /** Frames, each after a header that claims a body of {@code tornBytes}, unless that is 0. */
  private static byte[] frames(int format, int count, int length, int tornBytes) {
    ByteBuffer out = ByteBuffer.allocate(1 + count * (length + 26)).put((byte) format);
    for (int i = 0; i < count; i++) {
      if (tornBytes > 0) {
        out.putInt(MARKER).putInt(tornBytes).putInt(tornBytes);
      }
      boolean lengthFirst = FORMATS.get(format).lengthFirst();
      out.putInt(MARKER)
          .putInt(lengthFirst ? length : REPAIR)
          .putInt(lengthFirst ? REPAIR : length);
      out.put(new byte[length + FORMATS.get(format).uncountedBytes()]);
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Computes the checksums that are {@link #REPAIR}. */
  private static byte[] repaired(FrameFormat format, byte[] input) {
    ByteBuffer bytes = ByteBuffer.wrap(Mutator.replace(input, 0, 1));
    for (int at = 0; at < bytes.limit(); at++) {
      int length = format.bodyBytes(bytes, at, bytes.limit() - at);
      if (length > 0 && format.crc(bytes, at) == REPAIR) {
        int body = at + FrameFormat.HEADER_BYTES;
        bytes.put(at, format.frame(at, Arrays.copyOfRange(bytes.array(), body, body + length)));
        at = body + length - 1;
      }
    }
    return bytes.array();
  }
}
