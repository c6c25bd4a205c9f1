package io.meshspan.codegen;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes generated files to a folder, which may hold other files too. */
public final class OutputFolder {
  private OutputFolder() {}

  /**
   * Updates a user's folder. Files that Meshspan did not generate are never changed.
   *
   * @throws IOException if such a file is in the way; nothing is written then
   */
  public static void update(Path folder, List<GeneratedFile> files) throws IOException {
    for (GeneratedFile file : files) {
      Path path = folder.resolve(file.path());
      if (Files.exists(path) && !hasMarker(path, GeneratedFile.NOTICE)) {
        throw new IOException(
            path + " exists, and Meshspan did not generate it; choose another folder or package");
      }
    }
    try {
      replace(folder, files, GeneratedFile.NOTICE);
    } catch (FileSystemException e) {
      throw new IOException("cannot write " + e.getFile() + "; choose a writable folder", e);
    }
  }

  /** Writes the files that changed and deletes generated files that are no longer wanted. */
  static void replace(Path folder, List<GeneratedFile> files) throws IOException {
    replace(folder, files, "Generated from ");
  }

  private static void replace(Path folder, List<GeneratedFile> files, String marker)
      throws IOException {
    Set<Path> wanted = new HashSet<>();
    for (GeneratedFile file : files) {
      Path path = folder.resolve(file.path());
      wanted.add(path);
      if (!Files.exists(path) || !Files.readString(path).equals(file.text())) {
        Files.createDirectories(path.getParent());
        Files.writeString(path, file.text());
      }
    }
    // Only in the subfolders that these files use: the others may belong to another run.
    Set<Path> subfolders =
        files.stream().map(file -> Path.of(file.path()).getName(0)).collect(Collectors.toSet());
    deleteUnwanted(folder, 1, wanted, marker);
    for (Path each : subfolders) {
      deleteUnwanted(folder.resolve(each), Integer.MAX_VALUE, wanted, marker);
    }
  }

  private static void deleteUnwanted(Path root, int depth, Set<Path> wanted, String marker)
      throws IOException {
    try (Stream<Path> existing = Files.walk(root, depth)) {
      for (Path path : existing.filter(Files::isRegularFile).toList()) {
        if (!wanted.contains(path) && hasMarker(path, marker)) {
          Files.delete(path);
        }
      }
    }
  }

  private static boolean hasMarker(Path path, String marker) throws IOException {
    // Other files may be binary. ISO 8859-1 decodes every byte.
    try (Stream<String> lines = Files.lines(path, StandardCharsets.ISO_8859_1)) {
      return lines.limit(2).anyMatch(line -> line.contains(marker));
    }
  }
}
