package io.meshspan.agent.standalone;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The classes whose loading shows that a library is in use. The build writes the list, so that a
 * JVM without such a library loads no hooks. Each line is a class name and a {@code LibraryHooks}.
 */
public final class LibraryIndex {
  public static final String RESOURCE = "META-INF/meshspan/triggers";

  private final Map<String, List<String>> libraries = new HashMap<>();

  LibraryIndex() {
    try (InputStream content = LibraryIndex.class.getClassLoader().getResourceAsStream(RESOURCE)) {
      for (String line :
          new String(content.readAllBytes(), StandardCharsets.UTF_8).split("\n", 0)) {
        String[] names = line.split(" ", 2);
        libraries.putIfAbsent(names[0], new ArrayList<>());
        libraries.get(names[0]).add(names[1]);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The names of the {@code LibraryHooks} that a class calls for; usually none. */
  List<String> librariesOf(String className) {
    return libraries.getOrDefault(className, List.of());
  }
}
