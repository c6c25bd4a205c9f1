package io.meshspan.instrumentation.common.hooks;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Properties;

/** Reads a library's version from a properties file in its jar. */
public final class VersionFile {
  private VersionFile() {}

  /** The property {@code version}; empty if it or the file is missing or unreadable. */
  public static Optional<String> read(ClassLoader loader, String resource) {
    return read(loader, resource, "version");
  }

  /** The same for a property of another name. */
  public static Optional<String> read(ClassLoader loader, String resource, String property) {
    try (InputStream content = loader.getResourceAsStream(resource)) {
      if (content == null) {
        return Optional.empty();
      }
      Properties file = new Properties();
      file.load(content);
      return Optional.ofNullable(file.getProperty(property)).map(String::strip);
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
