package io.meshspan.log;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Reads the frames of a log and skips damaged ones. The time for a whole log is proportional to its
 * length, whatever it contains. Not thread-safe.
 */
public final class FrameReader implements Closeable {
  private final FrameFormat format;
  private final Path path;
  private final RandomAccessFile file;
  private final long length;
  private final FrameSearch search;

  /** Opens a log. Frames that are appended later are not read. */
  public FrameReader(FrameFormat format, Path path) throws IOException {
    this(format, path, new RandomAccessFile(path.toFile(), "r"));
  }

  FrameReader(FrameFormat format, Path path, RandomAccessFile file) throws IOException {
    this.format = format;
    this.path = path;
    this.file = file;
    this.length = file.length();
    this.search = new FrameSearch(format, file, length);
  }

  /** The length of the log in bytes. */
  public long length() {
    return length;
  }

  /**
   * The first valid frame that starts at a position or behind it.
   *
   * @param from 0, or the end of the frame before
   */
  public Optional<Frame> next(long from) throws IOException {
    try {
      // Reading each of many torn frames up to its claimed end would take quadratic time.
      Optional<Frame> frame = search.hasChecked(from) ? Optional.empty() : read(from);
      if (frame.isEmpty() && from < length) {
        OptionalLong position = search.next(from);
        return position.isPresent() ? read(position.getAsLong()) : frame;
      }
      return frame;
    } catch (EOFException e) {
      throw new IOException(
          path + " became shorter while it was read; stop the program that changes it", e);
    }
  }

  private Optional<Frame> read(long position) throws IOException {
    long rest = length - position;
    if (rest <= FrameFormat.HEADER_BYTES) {
      return Optional.empty();
    }
    ByteBuffer header = ByteBuffer.wrap(read(position, FrameFormat.HEADER_BYTES));
    int bodyBytes = format.bodyBytes(header, 0, rest);
    if (bodyBytes == 0) {
      return Optional.empty();
    }
    byte[] body = read(position + FrameFormat.HEADER_BYTES, bodyBytes);
    CRC32C checksum = format.checksum(position, bodyBytes);
    checksum.update(body);
    return (int) checksum.getValue() == format.crc(header, 0)
        ? Optional.of(new Frame(position, body))
        : Optional.empty();
  }

  private byte[] read(long position, int count) throws IOException {
    byte[] bytes = new byte[count];
    file.seek(position);
    file.readFully(bytes);
    return bytes;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /**
   * A valid frame.
   *
   * @param position of its first byte in the log
   * @param body not copied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Frame(long position, byte[] body) {
    /** The position behind its last byte. */
    public long end() {
      return position + FrameFormat.HEADER_BYTES + body.length;
    }
  }
}
