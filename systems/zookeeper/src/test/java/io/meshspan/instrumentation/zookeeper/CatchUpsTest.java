package io.meshspan.instrumentation.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.server.SimulatedNode;
import io.meshspan.instrumentation.zookeeper.SimulatedServer.Constant;
import io.opentelemetry.api.trace.StatusCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CatchUpsTest {
  private final SimulatedServer server = new SimulatedServer();
  private final SimulatedNode node = server.node;

  private List<String> catchUps() {
    node.run(0.5);
    return node.values(
        "raft.catch_up", "raft.leader.id", "raft.term", "raft.catch_up.mode", "duration");
  }

  @ParameterizedTest
  @CsvSource({"DIFF, entries", "SNAP, snapshot", "TRUNC, truncation"})
  void aFollowersSynchronizationHasItsLeaderAndMode(Constant syncMode, String mode) {
    server.connectTo(2);
    server.synchronize(5);
    server.hooks.catchUps.onMode(syncMode);
    node.advanceMillis(700);
    server.hooks.catchUps.onMode(Constant.NONE);
    server.serve(5);

    assertThat(catchUps()).containsExactly("zookeeper-2 5 " + mode + " 700ms");
  }

  @Test
  void aSynchronizationFailsWithItsLeaderAndTheNextDoesNotInheritItsMode() {
    server.connectTo(2);
    server.synchronize(5);
    server.hooks.catchUps.onMode(Constant.SNAP);
    server.startElection();
    server.follow(3, 6);

    assertThat(catchUps()).containsExactly("zookeeper-2 5 snapshot 0ms", "zookeeper-3 6 0ms");
    assertThat(node.spans("raft.catch_up"))
        .map(span -> span.getStatus().getStatusCode() == StatusCode.ERROR)
        .containsExactly(true, false);
  }

  @Test
  void aLeaderDoesNotCatchUp() {
    server.lead(5);

    assertThat(catchUps()).isEmpty();
  }
}
