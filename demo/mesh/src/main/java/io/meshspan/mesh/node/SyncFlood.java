package io.meshspan.mesh.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Fault injection: more syncs of a file than the ring buffer in the kernel can hold. Uses a file in
 * memory if possible, so that the disk is not involved.
 */
final class SyncFlood {
  /** Overflows the 64 KiB ring buffer, at 56 bytes per event. */
  private static final int SYNCS = 1_500;

  private static final Path IN_MEMORY = Path.of("/dev/shm");

  private final Path directory;

  /**
   * @param fallback directory for systems without {@code /dev/shm}
   */
  SyncFlood(Path fallback) {
    this.directory = Files.isWritable(IN_MEMORY) ? IN_MEMORY : fallback;
  }

  void run() {
    try {
      Path file = Files.createTempFile(directory, "meshspan-", ".syncs");
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
        for (int i = 0; i < SYNCS; i++) {
          channel.force(false);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
