package io.meshspan.instrumentation.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ZabElectionsTest {
  private final SimulatedServer server = new SimulatedServer();
  private final SimulatedNode node = server.node;

  private List<String> elections() {
    node.run(0.5);
    return node.values(
        "raft.leader_election",
        "raft.term",
        "raft.election.outcome",
        "raft.votes.received",
        "duration");
  }

  @Test
  void aWonElectionLastsUntilTheLeaderServes() {
    node.advanceMillis(200);
    server.beElectedBy(1L, 2L, 3L);
    server.synchronize(5);
    node.advanceMillis(50);
    server.serve(5);

    assertThat(elections()).containsExactly("5 won 3 250ms");
  }

  @Test
  void aFollowerJoinsWithoutAVoteCount() {
    node.advanceMillis(200);
    server.follow(2, 5);

    assertThat(elections()).containsExactly("5 joined 200ms");
  }

  @Test
  void aFollowerWhoseLeaderFailsToStartStaysInOneElection() {
    server.connectTo(2);
    node.advanceMillis(1000);
    server.startElection();
    node.advanceMillis(200);
    server.follow(3, 6);

    assertThat(elections()).containsExactly("6 joined 1200ms");
  }

  @Test
  void theNextElectionStartsWhenTheLeaderIsLost() {
    server.follow(2, 5);
    node.advanceMillis(60_000);
    server.startElection();
    node.advanceMillis(300);
    server.lead(6);

    assertThat(elections()).containsExactly("5 joined 0ms", "6 won 2 300ms");
  }

  @ParameterizedTest
  @CsvSource({"100, lost", "9999, timed_out"})
  void anElectedServerWithoutAMajorityFailsInTheNextEpoch(long millis, String outcome) {
    server.beElectedBy(1L, 2L);
    node.advanceMillis(millis);
    server.startElection();
    server.follow(3, 5);

    assertThat(elections()).containsExactly("5 " + outcome + " 2 " + millis + "ms", "5 joined 0ms");
  }

  @Test
  void anElectedServerThatFailsToSynchronizeReportsTheEpochThatItProposed() {
    server.beElectedBy(1L, 2L);
    server.synchronize(9);
    server.startElection();

    assertThat(elections()).containsExactly("9 lost 2 0ms");
  }

  @Test
  void aLeaderThatAReconfigurationAppointsWinsWithoutAVoteCount() {
    server.follow(2, 5);
    server.beAppointed();
    server.synchronize(6);
    server.serve(6);

    assertThat(elections()).containsExactly("5 joined 0ms", "6 won 0ms");
  }
}
