package io.meshspan.codegen;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Writes generated files to a folder, which may hold other files too. */
final class OutputFolder {
  private OutputFolder() {}

  /** Writes the files that changed and deletes generated files that are no longer wanted. */
  static void replace(Path folder, List<GeneratedFile> files) throws IOException {
    Set<Path> wanted = new HashSet<>();
    for (GeneratedFile file : files) {
      Path path = folder.resolve(file.path());
      wanted.add(path);
      if (!Files.exists(path) || !Files.readString(path).equals(file.text())) {
        Files.createDirectories(path.getParent());
        Files.writeString(path, file.text());
      }
    }
    try (Stream<Path> existing = Files.walk(folder)) {
      for (Path path : existing.filter(Files::isRegularFile).toList()) {
        if (!wanted.contains(path) && isGenerated(path)) {
          Files.delete(path);
        }
      }
    }
  }

  private static boolean isGenerated(Path path) throws IOException {
    // Other files may be binary. ISO 8859-1 decodes every byte.
    try (Stream<String> lines = Files.lines(path, StandardCharsets.ISO_8859_1)) {
      return lines.limit(2).anyMatch(line -> line.contains("Generated from "));
    }
  }
}
