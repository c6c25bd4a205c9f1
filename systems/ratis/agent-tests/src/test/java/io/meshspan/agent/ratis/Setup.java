package io.meshspan.agent.ratis;

import io.meshspan.agent.fixture.ClassPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.rpc.SupportedRpcType;

/** One of the ways to trace, a version of Ratis and a transport. */
record Setup(Way way, String version, SupportedRpcType transport) {
  static final String UNSUPPORTED = "3.0";
  static final String OLDEST = "3.1";
  static final String NEWEST = "3.3";
  static final List<String> VERSIONS = List.of(OLDEST, "3.2", NEWEST);

  enum Way {
    LIBRARY,
    AGENT,
    STANDALONE
  }

  /**
   * In a soak run all combinations with these versions, otherwise the given ones. The stand-alone
   * agent has the hooks of the extension, so it gets only one combination.
   */
  static Stream<Setup> allInSoak(List<String> versions, Setup... otherwise) {
    if (!Boolean.getBoolean("test.soak")) {
      return Stream.of(otherwise);
    }
    List<Setup> all = new ArrayList<>();
    for (Way way : List.of(Way.LIBRARY, Way.AGENT)) {
      for (String version : versions) {
        all.add(new Setup(way, version, SupportedRpcType.GRPC));
        all.add(new Setup(way, version, SupportedRpcType.NETTY));
      }
    }
    all.add(new Setup(Way.STANDALONE, OLDEST, SupportedRpcType.NETTY));
    return all.stream();
  }

  /** The jars of a version. The build copies those of older ones. */
  static List<Path> jarsOf(String version) {
    return version.equals(NEWEST)
        ? ClassPaths.libraries("ratis-(?!trace)")
        : ClassPaths.jarsIn(Path.of("target", "ratis-" + version));
  }

  /** The library cannot observe the requests of this version's gRPC. */
  boolean seesVotes() {
    return way != Way.LIBRARY || !version.equals(OLDEST) || transport != SupportedRpcType.GRPC;
  }
}
