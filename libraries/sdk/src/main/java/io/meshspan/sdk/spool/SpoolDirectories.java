package io.meshspan.sdk.spool;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The numbered directories of a spool directory that several processes share. */
final class SpoolDirectories {
  private static final int MAX_PROCESSES = 256;

  private SpoolDirectories() {}

  /** Locks a directory to write to, which comes first, and all whose process has ended. */
  static List<SpoolDirectory> lock(Path directory) throws IOException {
    create(directory);
    List<SpoolDirectory> locked = new ArrayList<>();
    try {
      for (int number = 1; number <= MAX_PROCESSES; number++) {
        Path path = directory.resolve(Integer.toString(number));
        boolean isNew = !Files.isDirectory(path);
        if (isNew && !locked.isEmpty()) {
          return locked;
        }
        create(path);
        Optional<SpoolDirectory> free = SpoolDirectory.lock(path);
        if (free.isPresent()) {
          if (locked.isEmpty() || !free.get().segments().isEmpty()) {
            locked.add(free.get());
          } else {
            free.get().close();
          }
        }
      }
      if (locked.isEmpty()) {
        throw new IOException(
            directory
                + " is used by "
                + MAX_PROCESSES
                + " processes; give some of them another directory");
      }
      return locked;
    } catch (IOException | RuntimeException e) {
      for (SpoolDirectory each : locked) {
        each.close();
      }
      throw e;
    }
  }

  /** Creates a directory that only its owner can read: spans may be confidential. */
  private static void create(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null) {
      Files.createDirectories(parent);
    }
    try {
      if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.createDirectory(
            directory,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      } else {
        Files.createDirectory(directory);
      }
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw e;
      }
    }
  }
}
