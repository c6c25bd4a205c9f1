package io.meshspan.agent.build;

import io.meshspan.api.Meshspan;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the lists that {@code BuildLists} reads, as part of the build: the classes that a
 * library's hooks need, superclasses first and named as in the extension's jar, and the classes,
 * methods and fields of the library that these use.
 */
public final class HelperLists {
  private HelperLists() {}

  /** The argument is the output directory. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    for (LibraryHooks library : Libraries.all()) {
      write(folder, library);
    }
  }

  private static void write(Path folder, LibraryHooks library) throws Exception {
    String root = library.getClass().getPackageName() + "." + library.root();
    String libraryPackage = library.markerClass().replaceFirst("^((\\w+\\.){1,3}).*", "$1");
    Set<String> names = new TreeSet<>(classesBeside(Meshspan.class)); // the API uses reflection
    Set<String> references = new TreeSet<>();
    Deque<String> pending = new ArrayDeque<>(List.of(root));
    while (!pending.isEmpty()) {
      String name = pending.remove();
      if (names.add(name)) {
        ClassReferences found = ClassReferences.of(name);
        found.classes().stream()
            .filter(each -> each.startsWith("io.meshspan."))
            .forEach(pending::add);
        Stream.concat(found.classes().stream(), found.members().stream())
            .filter(each -> each.startsWith(libraryPackage))
            .forEach(references::add);
      }
    }
    Files.write(folder.resolve(library.root() + ".references"), references);
    Set<String> ordered = new LinkedHashSet<>();
    for (String name : names) {
      add(Class.forName(name, false, HelperLists.class.getClassLoader()), names, ordered);
    }
    Files.write(
        folder.resolve(library.root() + ".helpers"),
        ordered.stream().map(HelperLists::packaged).toList());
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
    return ClassPathFiles.beside(one).keySet().stream()
        .filter(file -> file.endsWith(".class") && !file.endsWith("package-info.class"))
        .map(ClassPathFiles::className)
        .filter(name -> !name.startsWith("io.meshspan.api.processor."))
        .toList();
  }
}
