package io.meshspan.agent.server;

import io.meshspan.agent.fixture.ClassPaths;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The servers' jars that the build copies. All versions share one set of other libraries. */
public final class ServerJars {
  private static final Path DIRECTORY = Path.of("target", "servers").toAbsolutePath();

  static final List<String> KAFKA = List.of("3.9.2", "4.0.2", "4.1.2", "4.2.1", "4.3.1");
  static final List<String> ZOOKEEPER = List.of("3.8.0", "3.9.7");
  static final String UNSUPPORTED_KAFKA = "3.7.2";
  static final String UNSUPPORTED_ZOOKEEPER = "3.5.10";

  private ServerJars() {}

  static String newest(List<String> versions) {
    return versions.get(versions.size() - 1);
  }

  /** The newest version, or in a soak run the oldest. */
  static String tested(List<String> versions) {
    return Boolean.getBoolean("test.soak") ? versions.get(0) : newest(versions);
  }

  /** Kafka 3 needs ZooKeeper's client even without ZooKeeper. */
  static List<Path> kafka(String version) {
    Stream<Path> client =
        version.startsWith("3.") ? jarsOf("zookeeper", ZOOKEEPER.get(0)) : Stream.empty();
    return withLibraries(Stream.concat(jarsOf("kafka", version), client));
  }

  public static List<Path> newestZooKeeper() {
    return zooKeeper(newest(ZOOKEEPER));
  }

  static List<Path> zooKeeper(String version) {
    return withLibraries(
        Stream.concat(jarsOf("zookeeper", version), ClassPaths.libraries("netty-").stream()));
  }

  private static List<Path> withLibraries(Stream<Path> jars) {
    return Stream.concat(jars, ClassPaths.jarsIn(DIRECTORY.resolve("lib")).stream()).toList();
  }

  private static Stream<Path> jarsOf(String system, String version) {
    return ClassPaths.jarsIn(DIRECTORY).stream()
        .filter(jar -> jar.getFileName().toString().startsWith(system))
        .filter(jar -> jar.toString().endsWith("-" + version + ".jar"));
  }
}
