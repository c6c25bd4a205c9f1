package io.meshspan.cli.common;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The jars that come with the command, and run in other processes. */
public enum BundledJar {
  MESH(
      "demo/mesh/target/meshspan-mesh.jar",
      "the reference mesh",
      "MESHSPAN_MESH_JAR",
      "use the -with-mesh archive, or run ./meshspan demo in the source folder"),
  AGENT(
      "agent/target/meshspan-agent.jar",
      "the agent",
      "MESHSPAN_AGENT_JAR",
      "use a release archive, or run ./meshspan in the source folder");

  private final Path built;
  private final String title;
  private final String variable;
  private final String advice;

  BundledJar(String built, String title, String variable, String advice) {
    this.built = Path.of(built);
    this.title = title;
    this.variable = variable;
    this.advice = advice;
  }

  /**
   * Searches the jar's environment variable, the folder of this program, and the build's output.
   *
   * @return an absolute path
   * @throws UserErrorException if there is no such jar
   */
  public Path find() {
    String named = System.getenv(variable);
    if (named != null && !named.isBlank()) {
      Path jar = Path.of(named);
      if (!Files.isRegularFile(jar)) {
        throw new UserErrorException(variable + ": " + jar + " is not a file");
      }
      return jar.toAbsolutePath();
    }
    Path name = built.getFileName();
    Path here = home();
    return List.of(here.resolve(name), here.resolve("../..").resolve(built), built).stream()
        .filter(Files::isRegularFile)
        .findFirst()
        .map(jar -> jar.toAbsolutePath().normalize())
        .orElseThrow(
            () ->
                new UserErrorException(
                    "%s is not installed (no %s next to meshspan.jar): %s"
                        .formatted(title, name, advice)));
  }

  private static Path home() {
    try {
      Path code =
          Path.of(BundledJar.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path parent = code.getParent();
      return parent == null ? Path.of(".") : parent;
    } catch (URISyntaxException e) {
      return Path.of(".");
    }
  }
}
