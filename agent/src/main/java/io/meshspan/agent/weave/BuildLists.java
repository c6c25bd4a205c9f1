package io.meshspan.agent.weave;

import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads what the build has found in the bytecode of a library's root class. */
public final class BuildLists {
  private BuildLists() {}

  /** The classes that the root needs, superclasses first, named as in the extension's jar. */
  public static List<String> helpers(LibraryHooks library) {
    return lines(library.root() + ".helpers");
  }

  /** The classes, methods and fields of the library that those classes use. */
  static List<String> references(LibraryHooks library) {
    return lines(library.root() + ".references");
  }

  private static List<String> lines(String list) {
    String name = "/META-INF/meshspan/" + list;
    try (InputStream content = BuildLists.class.getResourceAsStream(name)) {
      if (content == null) {
        throw new IllegalStateException("missing in the agent's jar: " + name);
      }
      return new String(content.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
