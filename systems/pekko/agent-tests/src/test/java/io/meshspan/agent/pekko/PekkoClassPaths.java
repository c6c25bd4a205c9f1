package io.meshspan.agent.pekko;

import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.api.Meshspan;
import io.meshspan.instrumentation.pekko.PekkoTracing;
import io.meshspan.log.DirectoryLock;
import io.meshspan.sdk.MeshspanSdk;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The jars of Pekko applications. Pekko's modules are selected by a regular expression. */
final class PekkoClassPaths {
  static final String ACTOR = "actor";
  static final String CLUSTER = ACTOR + "|cluster|coordination|pki|protobuf-v3|remote|stream";
  static final String DISTRIBUTED_DATA = CLUSTER + "|distributed-data";

  private static final String DEPENDENCIES =
      "config|ssl-config|scala-library|reactive-streams|agrona|asn-one|slf4j-api";

  private PekkoClassPaths() {}

  static List<Path> newest(String modules) {
    return select(ClassPaths.libraries("pekko-"), modules);
  }

  static List<Path> oldest(String modules) {
    return select(ClassPaths.jarsIn(Path.of("target", "oldest-pekko")), modules);
  }

  private static List<Path> select(List<Path> jars, String modules) {
    return Stream.concat(
            jars.stream()
                .filter(jar -> jar.getFileName().toString().matches("pekko-(" + modules + ")_.*")),
            ClassPaths.libraries(DEPENDENCIES).stream())
        .toList();
  }

  /** Meshspan's Pekko library and the SDK, with their dependencies. */
  static List<Path> libraryAndSdk() {
    return Stream.of(
            ClassPaths.containing(PekkoTracing.class),
            ClassPaths.containing(MeshspanSdk.class),
            ClassPaths.containing(Meshspan.class),
            ClassPaths.containing(DirectoryLock.class),
            ClassPaths.libraries(
                "opentelemetry-(?!javaagent|proto|api-incubator)|okhttp|okio|kotlin"))
        .flatMap(List::stream)
        .toList();
  }
}
