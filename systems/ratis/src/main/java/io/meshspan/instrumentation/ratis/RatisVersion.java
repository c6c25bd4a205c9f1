package io.meshspan.instrumentation.ratis;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/** Checks whether a version of Ratis is supported. Loads no class of Ratis. */
final class RatisVersion {
  private static final Pattern SUPPORTED = Pattern.compile("3\\.[123]([.-].*)?");
  private static final List<String> FILES =
      List.of(
          "META-INF/maven/org.apache.ratis/ratis-common/pom.properties",
          "ratis-version.properties");

  private RatisVersion() {}

  /**
   * Returns why the Ratis in a class loader is not traced. Empty if it is supported, or if its jars
   * were repackaged without their version.
   */
  static Optional<String> problem(ClassLoader loader) {
    return of(loader)
        .filter(version -> !SUPPORTED.matcher(version).matches())
        .map(version -> "its version is " + version + ", and Meshspan supports 3.1 to 3.3");
  }

  /** The version of the Ratis of a class loader, if its jars have one. */
  static Optional<String> of(ClassLoader loader) {
    return FILES.stream().flatMap(file -> versionIn(loader, file).stream()).findFirst();
  }

  private static Optional<String> versionIn(ClassLoader loader, String file) {
    try (InputStream content = loader.getResourceAsStream(file)) {
      Properties properties = new Properties();
      if (content != null) {
        properties.load(content);
      }
      return Optional.ofNullable(properties.getProperty("version"));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
