package io.meshspan.store.disk;

import io.meshspan.log.FileOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates and deletes files; tests replace it to simulate failures. */
@FunctionalInterface
interface FileOperations {
  /** Creates or empties a file. */
  FileOutput create(Path file) throws IOException;

  /**
   * Deletes a file, if it exists.
   *
   * @throws IOException if the operating system refuses, as Windows does while the file is open or
   *     mapped
   */
  default void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }
}
