package io.meshspan.agent.weave;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Finds the supertypes of a class in the headers of class files, which is cheap enough for every
 * class that is loaded. It leaves out those of the JDK. Thread-safe.
 */
final class Supertypes {
  private final ClassLoader loader;
  private final Map<String, List<String>> direct = new ConcurrentHashMap<>();

  Supertypes(ClassLoader loader) {
    this.loader = loader;
  }

  boolean contain(ClassReader file, String className) {
    return contain(namesIn(file), className);
  }

  private boolean contain(List<String> names, String className) {
    for (String name : names) {
      if (name.equals(className) || contain(directOf(name), className)) {
        return true;
      }
    }
    return false;
  }

  private List<String> directOf(String className) {
    List<String> names = direct.get(className);
    if (names == null) { // outside the map's lock, since a class loader has locks of its own
      try (InputStream file = loader.getResourceAsStream(className.replace('.', '/') + ".class")) {
        names = file == null ? List.of() : namesIn(new ClassReader(file));
      } catch (IOException | IllegalArgumentException e) { // such as of a newer JDK
        names = List.of();
      }
      direct.put(className, names);
    }
    return names;
  }

  private static List<String> namesIn(ClassReader file) {
    List<String> names = new ArrayList<>(List.of(file.getInterfaces()));
    names.add(file.getSuperName());
    names.removeIf(name -> name == null || name.startsWith("java/"));
    names.replaceAll(name -> name.replace('/', '.'));
    return names;
  }
}
