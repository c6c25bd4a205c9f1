package io.meshspan.agent.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.examples.OrderCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the packaged extension on a Pekko cluster without any tracing code. */
@Timeout(180) // s
final class PekkoIT {
  private static final String LIBRARIES =
      "pekko|config|ssl-config|scala-library|reactive-streams|agrona|asn-one|slf4j-api";

  @AutoClose private final TestBed testBed = TestBed.start();

  @ParameterizedTest
  @MethodSource("io.meshspan.agent.fixture.Agents#tested")
  @Tag("rounds")
  void tracesMembership(Path agent) throws Exception {
    ApplicationProcess cluster =
        testBed
            .application(OrderCluster.class)
            .classPath(ClassPaths.libraries(LIBRARIES))
            .agent(agent)
            .start();
    assertThat(cluster.readLine()).isEqualTo("started");
    testBed.awaitSpan(
        "mesh.node_discovery",
        span -> Long.valueOf(1).equals(span.attributes().get("mesh.nodes.discovered")));
  }
}
