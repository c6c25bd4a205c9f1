package io.meshspan.backend.access;

import io.meshspan.log.text.TextFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;

/** Reads a small file that was named by a flag. */
public final class SecretFile {
  private SecretFile() {}

  static String read(String flag, Path file) {
    try {
      return TextFile.read(file);
    } catch (NoSuchFileException e) {
      throw new AccessException(flag + ": there is no file " + file, e);
    } catch (AccessDeniedException e) {
      throw new AccessException(
          flag + ": " + file + " is not readable by this user: change its owner or permissions", e);
    } catch (IOException e) {
      throw new AccessException(flag + ": " + file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Reads a secret. Fails when everybody can read the file, since a warning would be missed. */
  public static String readSecret(String flag, Path file) {
    String text = read(flag, file);
    checkPermissions(flag, file);
    return text;
  }

  static void checkPermissions(String flag, Path file) {
    if (isReadableByEverybody(file)) {
      throw new AccessException(
          flag + ": everybody on this machine can read " + file + ": run chmod o-r on it");
    }
  }

  // False on file systems without POSIX permissions.
  private static boolean isReadableByEverybody(Path file) {
    PosixFileAttributeView view =
        Files.getFileAttributeView(file, PosixFileAttributeView.class, new LinkOption[0]);
    try {
      return view != null
          && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException e) {
      throw new AccessException("The permissions of " + file + " cannot be read", e);
    }
  }
}
