package io.meshspan.agent.build;

import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the libraries that the agent has hooks for. */
public final class Libraries {
  private static final String PACKAGE = "io/meshspan/instrumentation/";

  private Libraries() {}

  /** Each {@link LibraryHooks} on the class path whose name ends in {@code Library}. */
  public static List<LibraryHooks> all() throws Exception {
    ClassLoader loader = Libraries.class.getClassLoader();
    Set<String> names = new TreeSet<>();
    for (URL folder : Collections.list(loader.getResources(PACKAGE))) {
      names.addAll(classesIn(folder));
    }
    List<LibraryHooks> libraries = new ArrayList<>();
    for (String name : names) {
      Class<?> type = Class.forName(name, false, loader);
      if (LibraryHooks.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())) {
        libraries.add((LibraryHooks) type.getConstructor().newInstance());
      }
    }
    return libraries;
  }

  private static List<String> classesIn(URL folder) throws IOException {
    String root =
        folder.toString().replaceFirst("^jar:", "").replaceFirst("(!/)?" + PACKAGE + "$", "");
    return ClassPathFiles.of(Path.of(URI.create(root))).keySet().stream()
        .filter(file -> file.startsWith(PACKAGE) && file.endsWith("Library.class"))
        .map(ClassPathFiles::className)
        .toList();
  }
}
