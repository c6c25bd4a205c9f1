package io.meshspan.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.Optional;

/** Reserves a directory for one owner; the operating system releases it when the process ends. */
public final class DirectoryLock implements Closeable {
  private final String property;
  private final RandomAccessFile file;

  private DirectoryLock(String property, RandomAccessFile file) {
    this.property = property;
    this.file = file;
  }

  /**
   * Locks the file {@code lock} in a directory; empty if another owner has it.
   *
   * @param owner the package that uses the directory
   */
  public static Optional<DirectoryLock> tryLock(Path directory, String owner) throws IOException {
    // POSIX releases a process's locks on a file when it closes any descriptor of it, so a second
    // owner in this process must not open the lock file. System properties are the only registry
    // that class loaders share.
    String property = owner + ".open:" + directory.toRealPath();
    if (System.getProperties().putIfAbsent(property, "") != null) {
      return Optional.empty();
    }
    Optional<DirectoryLock> lock = Optional.empty();
    RandomAccessFile file = null;
    try {
      file = new RandomAccessFile(directory.resolve("lock").toFile(), "rw");
      if (file.getChannel().tryLock() != null) {
        lock = Optional.of(new DirectoryLock(property, file));
      }
    } catch (OverlappingFileLockException e) {
      // An owner in this process has the directory under another path, such as a bind mount.
    } finally {
      if (lock.isEmpty()) {
        if (file != null) {
          file.close();
        }
        System.getProperties().remove(property);
      }
    }
    return lock;
  }

  @Override
  public void close() throws IOException {
    file.close();
    System.getProperties().remove(property);
  }
}
