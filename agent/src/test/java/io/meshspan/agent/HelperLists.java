package io.meshspan.agent;

import io.meshspan.agent.pekko.PekkoHooks;
import io.meshspan.agent.ratis.RatisHooks;
import io.meshspan.api.Meshspan;
import io.meshspan.instrumentation.pekko.PekkoTracing;
import io.meshspan.instrumentation.ratis.RatisTracing;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the lists that {@link InjectedClasses} reads, as part of the build. Superclasses precede
 * their subclasses. Names are those in the packaged jar.
 */
final class HelperLists {
  private HelperLists() {}

  /** The argument is the output directory. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    write(folder.resolve("ratis.helpers"), RatisTracing.class, RatisHooks.class);
    write(folder.resolve("pekko.helpers"), PekkoTracing.class, PekkoHooks.class);
  }

  private static void write(Path file, Class<?> library, Class<?> hooks) throws Exception {
    Set<String> names = new TreeSet<>();
    names.addAll(classesBeside(Meshspan.class));
    names.addAll(classesBeside(library));
    names.add(hooks.getName());
    Set<String> ordered = new LinkedHashSet<>();
    for (String name : names) {
      add(Class.forName(name, false, HelperLists.class.getClassLoader()), names, ordered);
    }
    Files.write(file, ordered.stream().map(HelperLists::packaged).toList());
  }

  private static String packaged(String name) {
    return name.replaceFirst(
        "^io\\.meshspan\\.(api|instrumentation)\\.", "io.meshspan.agent.shaded.$1.");
  }

  private static void add(Class<?> type, Set<String> names, Set<String> ordered) {
    if (type != null && names.contains(type.getName()) && !ordered.contains(type.getName())) {
      add(type.getSuperclass(), names, ordered);
      for (Class<?> each : type.getInterfaces()) {
        add(each, names, ordered);
      }
      ordered.add(type.getName());
    }
  }

  /** All classes of the same jar or directory, except those for the compiler. */
  private static List<String> classesBeside(Class<?> one) throws IOException, URISyntaxException {
    Path place = Path.of(one.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (Files.isDirectory(place)) {
      return classesIn(place);
    }
    try (FileSystem jar = FileSystems.newFileSystem(place)) {
      return classesIn(jar.getPath("/"));
    }
  }

  private static List<String> classesIn(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(file -> root.relativize(file).toString())
          .filter(file -> file.endsWith(".class") && !file.endsWith("package-info.class"))
          .map(file -> file.replaceFirst("\\.class$", "").replaceAll("[/\\\\]", "."))
          .filter(name -> !name.startsWith("io.meshspan.api.processor."))
          .toList();
    }
  }
}
