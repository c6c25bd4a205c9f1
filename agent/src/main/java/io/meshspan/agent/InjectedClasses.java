package io.meshspan.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Reads the names of helper classes that the agent injects into the application. The build
 * generates these lists.
 */
public final class InjectedClasses {
  private InjectedClasses() {}

  /** The helper classes for a library, superclasses first. */
  public static List<String> of(String library) {
    String name = "/META-INF/meshspan/" + library + ".helpers";
    try (InputStream list = InjectedClasses.class.getResourceAsStream(name)) {
      if (list == null) {
        throw new IllegalStateException("missing in the extension's jar: " + name);
      }
      return new String(list.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
