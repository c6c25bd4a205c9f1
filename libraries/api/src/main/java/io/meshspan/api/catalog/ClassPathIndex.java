package io.meshspan.api.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.logging.Logger;

/** Reads lists of names that a build has written into the application's jars. Never throws. */
final class ClassPathIndex {
  private ClassPathIndex() {}

  /** The loaders that may have the application's classes. */
  static List<ClassLoader> loaders() {
    try {
      return Arrays.asList(
          Thread.currentThread().getContextClassLoader(),
          ClassPathIndex.class.getClassLoader(),
          ClassLoader.getSystemClassLoader());
    } catch (SecurityException e) {
      return Collections.singletonList(ClassPathIndex.class.getClassLoader());
    }
  }

  /** Returns the lines of all resources with this name, each with the loader that has it. */
  static Map<String, ClassLoader> read(String resource, List<ClassLoader> loaders) {
    Map<String, ClassLoader> names = new TreeMap<>();
    for (ClassLoader loader : new LinkedHashSet<>(loaders)) {
      try {
        if (loader != null) {
          for (URL url : Collections.list(loader.getResources(resource))) {
            linesOf(url).forEach(name -> names.putIfAbsent(name, loader));
          }
        }
      } catch (IOException | RuntimeException e) {
        Logger.getLogger("io.meshspan.api").warning("Cannot read " + resource + ": " + e);
      }
    }
    return names;
  }

  private static List<String> linesOf(URL url) throws IOException {
    URLConnection connection = url.openConnection();
    connection.setUseCaches(false); // the cache would keep an undeployed application's jar open
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    }
  }

  /** Whether OpenTelemetry's Java agent is running. */
  static boolean hasAgent() {
    return find("io.opentelemetry.javaagent.bootstrap.AgentInitializer", null).isPresent();
  }

  /** Loads a class without initializing it. */
  static Optional<Class<?>> find(String name, ClassLoader loader) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException | LinkageError | SecurityException e) {
      return Optional.empty();
    }
  }
}
