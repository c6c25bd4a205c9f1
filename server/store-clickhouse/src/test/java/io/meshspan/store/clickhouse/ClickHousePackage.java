package io.meshspan.store.clickhouse;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** Installs ClickHouse's official Python package, chdb-core, once into the user's cache. */
final class ClickHousePackage {
  /** The listener is started through a function that the package does not document. */
  private static final String VERSION = "26.11.1";

  private ClickHousePackage() {}

  /**
   * Returns the package's folder.
   *
   * @throws IOException if it cannot be installed here
   */
  static synchronized Path install() throws IOException {
    Path cache =
        Path.of(
            Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .filter(path -> !path.isEmpty())
                .orElse(System.getProperty("user.home") + "/.cache"),
            "meshspan");
    Path folder = cache.resolve("chdb-core-" + VERSION);
    Files.createDirectories(cache);
    // Several modules are tested at once. Closing the file releases its lock.
    try (FileChannel lock =
        FileChannel.open(
            cache.resolve("chdb-core.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      lock.lock();
      if (!Files.isDirectory(folder)) {
        Path partial = cache.resolve("chdb-core-partial");
        Process pip =
            new ProcessBuilder(
                    "python3",
                    "-m",
                    "pip",
                    "install",
                    "--quiet",
                    "--upgrade",
                    "--no-deps",
                    "--only-binary=:all:",
                    "--retries=2",
                    "--target",
                    partial.toString(),
                    "chdb-core==" + VERSION)
                .redirectErrorStream(true)
                .start();
        String output = new String(pip.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (pip.onExit().join().exitValue() != 0) {
          throw new IOException(
              output.strip().lines().reduce("pip has failed", (first, last) -> last));
        }
        Files.move(partial, folder);
      }
    }
    return folder;
  }
}
