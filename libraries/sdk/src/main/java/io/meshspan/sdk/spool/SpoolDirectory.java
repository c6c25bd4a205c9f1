package io.meshspan.sdk.spool;

import io.meshspan.log.DirectoryLock;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** A numbered directory that this process has locked. */
final class SpoolDirectory implements AutoCloseable {
  private static final String SUFFIX = ".spool";
  private static final int PROGRESS_BYTES = 20;

  private final Path path;
  private final DirectoryLock lock;
  private final RandomAccessFile progress;

  private SpoolDirectory(Path path, DirectoryLock lock) throws IOException {
    this.path = path;
    this.lock = lock;
    this.progress = new RandomAccessFile(path.resolve("progress").toFile(), "rw");
  }

  /** Locks an existing directory; empty if another process or spool has it. */
  static Optional<SpoolDirectory> lock(Path path) throws IOException {
    Optional<DirectoryLock> lock = DirectoryLock.tryLock(path, "io.meshspan.sdk.spool");
    if (lock.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new SpoolDirectory(path, lock.get()));
    } catch (IOException e) {
      lock.get().close();
      throw e;
    }
  }

  Path segment(long number) {
    return path.resolve(String.format(Locale.ROOT, "%020d", number) + SUFFIX);
  }

  /** The segments that are not fully released, oldest first. Deletes the others. */
  List<SpoolSegment> segments() throws IOException {
    Progress released = readProgress();
    List<SpoolSegment> segments = new ArrayList<>();
    for (long number : numbers()) {
      if (number < released.segment) {
        // If the operating system refuses, the next opening tries again.
        var unused = new SpoolSegment(this, number, 0).delete();
      } else {
        segments.add(
            new SpoolSegment(this, number, number == released.segment ? released.offset : 0));
      }
    }
    return segments;
  }

  /** A number above those of all known segments. */
  long nextNumber() throws IOException {
    List<Long> numbers = numbers();
    long last = numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
    return Math.max(last, readProgress().segment) + 1;
  }

  void progress(SpoolSegment segment) throws IOException {
    ByteBuffer record = ByteBuffer.allocate(PROGRESS_BYTES);
    record.putLong(segment.number()).putLong(segment.offset());
    record.putInt(checksum(record.array()));
    progress.seek(0);
    progress.write(record.array());
  }

  private Progress readProgress() throws IOException {
    byte[] record = new byte[PROGRESS_BYTES];
    progress.seek(0);
    if (progress.read(record) < PROGRESS_BYTES) {
      return Progress.NONE;
    }
    ByteBuffer in = ByteBuffer.wrap(record);
    return in.getInt(16) == checksum(record)
        ? new Progress(in.getLong(0), in.getLong(8))
        : Progress.NONE;
  }

  private static int checksum(byte[] record) {
    CRC32C sum = new CRC32C();
    sum.update(record, 0, 16);
    return (int) sum.getValue();
  }

  private List<Long> numbers() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches("00\\d{18}\\" + SUFFIX))
          .map(name -> Long.parseLong(name.substring(0, name.length() - SUFFIX.length())))
          .sorted()
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      progress.close();
    }
  }

  private record Progress(long segment, long offset) {
    private static final Progress NONE = new Progress(0, 0);
  }
}
