package io.meshspan.demo.launcher;

import io.meshspan.cli.common.UserErrorException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** The directory for logs and state of the nodes. A temporary one is deleted with the demo. */
final class DemoDirectory implements AutoCloseable {
  private final Path path;
  private final boolean temporary;
  private volatile boolean kept;

  private DemoDirectory(Path path, boolean temporary) {
    this.path = path;
    this.temporary = temporary;
  }

  static DemoDirectory temporary() {
    try {
      return new DemoDirectory(Files.createTempDirectory("meshspan-demo"), true);
    } catch (IOException e) {
      throw new UserErrorException(
          "cannot create a temporary folder (" + e.getMessage() + "): use --data DIR", e);
    }
  }

  static DemoDirectory at(Path path) {
    Path folder = path.toAbsolutePath().normalize();
    try {
      Files.createDirectories(folder);
      File probe = Files.createTempFile(folder, "meshspan", ".probe").toFile();
      // On Windows, a virus scanner may block the deletion of a new file.
      if (!probe.delete()) {
        probe.deleteOnExit();
      }
    } catch (IOException e) {
      throw new UserErrorException(
          "--data: cannot write to " + folder + ": specify a writable folder", e);
    }
    return new DemoDirectory(folder, false);
  }

  Path path() {
    return path;
  }

  /** What to say after the path of a log. */
  String retentionNote() {
    return temporary ? " (deleted at the end; --data DIR keeps them)" : "";
  }

  /** Creates the folder of a process. */
  Path of(String process) {
    try {
      return Files.createDirectories(path.resolve(process));
    } catch (IOException e) {
      throw new UserErrorException(
          "cannot create folder " + path.resolve(process) + " (" + e.getMessage() + ")", e);
    }
  }

  /** Keeps a temporary folder, for the logs in it. */
  void keep() {
    kept = true;
  }

  /**
   * Deletes a temporary folder, unless it is kept. Idempotent; a second caller waits for the first,
   * since the JVM halts when the shutdown hook returns.
   */
  @Override
  public synchronized void close() {
    if (!temporary || kept || !Files.isDirectory(path)) {
      return;
    }
    try (Stream<Path> found = Files.walk(path)) {
      found.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    } catch (IOException | UncheckedIOException e) {
      // The operating system cleans up the rest.
    }
  }
}
