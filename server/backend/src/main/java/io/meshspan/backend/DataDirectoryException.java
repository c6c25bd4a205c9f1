package io.meshspan.backend;

import io.meshspan.store.disk.StoreInUseException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** The data directory cannot be used. The message is one line with the reason. */
public final class DataDirectoryException extends RuntimeException {
  DataDirectoryException(Path directory, IOException cause) {
    super("Cannot store spans in " + directory + ": " + reason(cause), cause);
  }

  /** Whether another backend has the directory open. */
  public boolean isInUse() {
    return getCause() instanceof StoreInUseException;
  }

  // The message of these exceptions is only the path.
  private static String reason(IOException e) {
    if (e instanceof AccessDeniedException || e instanceof FileNotFoundException) {
      return "permission denied. Choose a directory that you can write to.";
    }
    if (e instanceof FileAlreadyExistsException) {
      return "it is a file. Choose a directory.";
    }
    if (e instanceof FileSystemException about) {
      String reason = about.getReason() == null ? "it cannot be created" : about.getReason();
      return reason + ". Choose a directory that you can write to.";
    }
    return e.getMessage();
  }
}
