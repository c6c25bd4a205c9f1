package io.meshspan.log;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/** Makes files and their names survive a power failure on each operating system. */
public final class Fsync {
  private Fsync() {}

  /** Syncs what was written through a descriptor of this file. */
  static void file(FileDescriptor descriptor, Path file) throws IOException {
    // FileDescriptor.sync is fsync, which on macOS leaves the data in the drive's cache.
    // FileChannel.force uses F_FULLFSYNC there.
    if (System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("mac")) {
      force(file, StandardOpenOption.WRITE);
    } else {
      descriptor.sync();
    }
  }

  /** Syncs the names of the files in a directory. */
  public static void directory(Path directory) throws IOException {
    try {
      force(directory, StandardOpenOption.READ);
    } catch (AccessDeniedException e) {
      // Windows opens no directories; NTFS writes names to its own journal.
      return;
    }
  }

  /** An interrupt closes the channel, so the sync is repeated without it. */
  private static void force(Path path, OpenOption access) throws IOException {
    boolean isInterrupted = Thread.interrupted();
    try {
      while (true) {
        try (FileChannel channel = FileChannel.open(path, access)) {
          channel.force(true);
          return;
        } catch (ClosedByInterruptException e) {
          isInterrupted |= Thread.interrupted();
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
