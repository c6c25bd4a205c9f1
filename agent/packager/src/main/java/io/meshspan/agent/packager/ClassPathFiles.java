package io.meshspan.agent.packager;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads an entry of a class path. */
final class ClassPathFiles {
  private ClassPathFiles() {}

  /** The files of a jar or directory, by their names in a jar. */
  static Map<String, byte[]> of(Path entry) throws IOException {
    if (Files.isDirectory(entry)) {
      return below(entry);
    }
    try (FileSystem jar = FileSystems.newFileSystem(entry)) {
      return below(jar.getPath("/"));
    }
  }

  /** The files of the jar or directory that has this class. */
  static Map<String, byte[]> beside(Class<?> type) throws IOException, URISyntaxException {
    return of(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
  }

  private static Map<String, byte[]> below(Path root) throws IOException {
    Map<String, byte[]> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
      }
    }
    return contents;
  }

  /** The name of the class in a class file of this name. */
  static String className(String file) {
    return file.replaceFirst("\\.class$", "").replace('/', '.');
  }
}
