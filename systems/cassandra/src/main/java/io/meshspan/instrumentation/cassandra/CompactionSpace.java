package io.meshspan.instrumentation.cassandra;

import io.meshspan.api.replication.RingStatusSpan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Reports the disk space that running compactions use only until they end. Thread-safe. */
final class CompactionSpace {
  /**
   * Files that a compaction rewrites. Its output goes to the same disk, and is about as large.
   *
   * @param size in bytes on the disk
   * @param progress from 0 to 1
   */
  record Input(File directory, long size, double progress) {}

  private final List<File> directories;
  private final AtomicReference<long[]> unreported = new AtomicReference<>();

  CompactionSpace(List<File> directories) {
    this.directories = List.copyOf(directories);
  }

  /** May wait for a disk. */
  void update(List<Input> inputs) {
    unreported.set(directories.stream().mapToLong(each -> reclaimable(each, inputs)).toArray());
  }

  /** Adds each update to one status. */
  void addTo(RingStatusSpan span) {
    long[] bytes = unreported.getAndSet(null);
    if (bytes != null) {
      span.compactionDirectories(directories.stream().map(File::getAbsolutePath).toList())
          .reclaimableBytes(bytes);
    }
  }

  /** Compactions whose remaining output does not fit will fill the disk before they free any. */
  private static long reclaimable(File directory, List<Input> inputs) {
    long written = 0;
    long total = 0;
    for (Input each : inputs) {
      if (shareFileSystem(directory, each.directory)) {
        written += (long) (each.size * each.progress);
        total += each.size;
      }
    }
    return written > 0 && total - written < directory.getUsableSpace() ? written : 0;
  }

  /** Compares devices, since a container's volumes are separate mounts of one file system. */
  private static boolean shareFileSystem(File one, File other) {
    try {
      return Files.getAttribute(one.toPath(), "unix:dev")
          .equals(Files.getAttribute(other.toPath(), "unix:dev"));
    } catch (IOException | UnsupportedOperationException e) {
      return other.toPath().startsWith(one.toPath());
    }
  }
}
