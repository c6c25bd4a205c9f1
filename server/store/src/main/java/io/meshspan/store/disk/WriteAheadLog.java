package io.meshspan.store.disk;

import io.meshspan.log.FrameFormat;
import io.meshspan.log.FrameWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The write-ahead log: a sequence of numbered files of batches. Not thread-safe. */
final class WriteAheadLog {
  /** A frame's length field excludes the first two bytes of its body, the version and the codec. */
  static final FrameFormat FORMAT = new FrameFormat(0x4D53464D, true, 2, (64 << 20) + 2);

  private final StoreFiles files;
  private final FileOperations disk;
  private final PendingDeletes deletes;
  private long number;
  private FrameWriter frames; // null until the next batch

  /**
   * Creates a log. Its first file is created by the first write.
   *
   * @param lastNumber the highest file number in use
   */
  WriteAheadLog(StoreFiles files, FileOperations disk, PendingDeletes deletes, long lastNumber) {
    this.files = files;
    this.disk = disk;
    this.deletes = deletes;
    this.number = lastNumber;
  }

  /** Writes all batches, or none if it throws. Returns the number of bytes written. */
  long write(List<byte[]> batches, Durability durability) throws IOException {
    long acknowledged = frames == null ? 0 : frames.length();
    try {
      if (frames == null) {
        number++;
        Path path = files.log(number);
        frames = new FrameWriter(FORMAT, path, disk.create(path));
        files.syncNames();
      }
      frames.append(batches);
      if (durability instanceof Durability.Sync) {
        frames.sync();
      }
      return frames.length() - acknowledged;
    } catch (IOException | RuntimeException | Error e) {
      abandon(acknowledged);
      throw e;
    }
  }

  void sync() throws IOException {
    if (frames != null) {
      try {
        frames.sync();
      } catch (IOException e) {
        abandon(frames.length());
        throw e;
      }
    }
  }

  /** Syncs and closes the current file, and returns its number. */
  long roll() throws IOException {
    sync();
    if (frames != null) {
      FrameWriter complete = frames;
      frames = null;
      complete.close();
    }
    return number;
  }

  private void abandon(long acknowledged) {
    if (frames != null) {
      frames.abandon(acknowledged);
      frames = null;
    }
    if (acknowledged == 0) {
      deletes.delete(files.log(number));
    }
  }
}
