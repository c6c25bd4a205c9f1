package io.meshspan.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;

/** Writes the frames of a new log. Not thread-safe. */
public final class FrameWriter implements Closeable {
  private final FrameFormat format;
  private final Path path;
  private final FileOutput output;
  private long length;

  /**
   * Starts a log.
   *
   * @param output the new file at this path
   */
  public FrameWriter(FrameFormat format, Path path, FileOutput output) {
    this.format = format;
    this.path = path;
    this.output = output;
  }

  /** The length of the log in bytes. */
  public long length() {
    return length;
  }

  /** Appends frames. After an exception, {@link #abandon} the log. */
  public void append(List<byte[]> bodies) throws IOException {
    for (byte[] body : bodies) {
      byte[] frame = format.frame(length, body);
      output.write(frame);
      length += frame.length;
    }
  }

  /** Makes all frames survive a power failure. After an exception, {@link #abandon} the log. */
  public void sync() throws IOException {
    output.sync();
  }

  /**
   * Cuts the log off behind the last acknowledged frame, and closes it. After a failed sync the
   * operating system may have forgotten what it could not write, so a log is never continued.
   */
  public void abandon(long acknowledgedBytes) {
    try {
      output.close();
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
        file.setLength(acknowledgedBytes);
        Fsync.file(file.getFD(), path);
      }
    } catch (IOException e) {
      // Readers skip a torn frame. One that is complete was not acknowledged, and may come again.
    }
  }

  @Override
  public void close() throws IOException {
    output.close();
  }
}
