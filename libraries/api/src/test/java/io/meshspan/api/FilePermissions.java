package io.meshspan.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Assumptions;

/** POSIX permissions, for tests that also run on file systems without them, such as on Windows. */
public final class FilePermissions {
  private FilePermissions() {}

  /** Sets permissions such as {@code rw-------}; does nothing on a file system without them. */
  public static Path set(Path file, String permissions) throws IOException {
    return areSupported(file)
        ? Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions))
        : file;
  }

  /** Skips the test on a file system without permissions. */
  public static void assumeSupported(Path file) {
    Assumptions.assumeTrue(areSupported(file), "This file system has no POSIX permissions.");
  }

  private static boolean areSupported(Path file) {
    return Files.getFileAttributeView(file, PosixFileAttributeView.class) != null;
  }
}
