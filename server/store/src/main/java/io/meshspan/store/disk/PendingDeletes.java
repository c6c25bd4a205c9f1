package io.meshspan.store.disk;

import io.meshspan.log.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Deletes unneeded files as soon as the operating system permits. Thread-safe.
 *
 * <p>Windows refuses to delete files that are open or mapped, and a segment stays mapped until the
 * JVM collects it. Such a file gets an empty marker beside it, so that recovery ignores it, and is
 * deleted later.
 */
final class PendingDeletes {
  /** The suffix of a marker. */
  static final String MARKER = ".deleted";

  private static final Duration GC_DELAY = Duration.ofMinutes(1);
  private static final Duration WARNING_DELAY = Duration.ofMinutes(10);

  private final FileOperations disk;
  private final Clock clock;
  private final Map<Path, Instant> pending = new LinkedHashMap<>();
  private Instant lastGc = Instant.MIN;

  PendingDeletes(FileOperations disk, Clock clock) {
    this.disk = disk;
    this.clock = clock;
  }

  /** Deletes a file now or later, and then its directory if that is empty. */
  synchronized void delete(Path file) {
    if (!tryDelete(file)) {
      pending.putIfAbsent(file, clock.instant());
    }
  }

  /** Tries the pending deletes again. */
  synchronized void retry() {
    pending.keySet().removeIf(this::tryDelete);
    // An idle JVM may not collect for days. One GC is enough: files that are still locked
    // afterwards are open in another program.
    Instant due = clock.instant().minus(GC_DELAY);
    if (pending.values().stream().anyMatch(at -> at.isAfter(lastGc) && at.isBefore(due))) {
      lastGc = clock.instant();
      System.gc();
    }
  }

  private boolean tryDelete(Path file) {
    try {
      disk.delete(file);
      // Windows may accept the call and keep the file until it is closed everywhere.
      if (Files.notExists(file)) {
        disk.delete(marker(file));
        deleteIfEmpty(file.toAbsolutePath().getParent());
        return true;
      }
    } catch (IOException e) {
      // Tried again later.
    }
    mark(file);
    return false;
  }

  private static void deleteIfEmpty(Path directory) {
    try {
      Files.delete(directory);
    } catch (IOException e) {
      // The directory is not empty, or stays behind harmlessly.
    }
  }

  private static void mark(Path file) {
    try {
      if (Files.notExists(marker(file))) {
        Files.createFile(marker(file));
        Fsync.directory(file.toAbsolutePath().getParent());
      }
    } catch (IOException e) {
      // Tried again with the delete.
    }
  }

  /** The name of the file that a marker belongs to. */
  static String marked(String marker) {
    return marker.substring(0, marker.length() - MARKER.length());
  }

  private static Path marker(Path file) {
    return file.resolveSibling(file.getFileName() + MARKER);
  }

  /** The size of all pending files. */
  synchronized long bytes() {
    return pending.keySet().stream().mapToLong(file -> file.toFile().length()).sum();
  }

  /** Describes files whose deletion has failed for so long that a user must act. */
  synchronized Optional<String> warning() {
    Instant due = clock.instant().minus(WARNING_DELAY);
    List<Path> overdue =
        pending.entrySet().stream()
            .filter(each -> each.getValue().isBefore(due))
            .map(Map.Entry::getKey)
            .toList();
    return overdue.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s cannot be deleted (%d such files); close programs that have"
                    .formatted(overdue.get(0), overdue.size())
                + " it open, or check its permissions");
  }
}
