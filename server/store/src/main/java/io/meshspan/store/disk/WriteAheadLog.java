package io.meshspan.store.disk;

import io.meshspan.log.FrameFormat;
import io.meshspan.log.FrameWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes batches to numbered logs. Not thread-safe. */
final class WriteAheadLog {
  /** Every frame's length leaves out the first two bytes of the body, its version and codec. */
  static final FrameFormat FORMAT = new FrameFormat(0x4D53464D, true, 2, (64 << 20) + 2);

  private final StoreFiles files;
  private final FileOperations disk;
  private final PendingDeletes deletes;
  private long number;
  private FrameWriter frames; // null until the next batch

  /**
   * Starts a log with the first batch.
   *
   * @param lastNumber the number before that of the first log
   */
  WriteAheadLog(StoreFiles files, FileOperations disk, PendingDeletes deletes, long lastNumber) {
    this.files = files;
    this.disk = disk;
    this.deletes = deletes;
    this.number = lastNumber;
  }

  /** Writes all batches or, after an exception, none, and returns how many bytes they take. */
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

  /** Ends the current log and returns the number of the last one. */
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
