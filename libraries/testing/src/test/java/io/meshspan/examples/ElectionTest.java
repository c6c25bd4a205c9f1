package io.meshspan.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.testing.MeshspanExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ElectionTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();

  @Test
  void aMajorityElects() {
    new Candidate(spans.meshspan(), "node-1").campaign(7, 3);

    assertThat(spans).raft().leaderElection().hasTerm(7).hasOutcome(ElectionOutcome.WON);
    assertThat(spans).raft().noLogReplication();
  }

  @Test
  void waitsForAnElectionOnAnotherThread() {
    new Thread(() -> new Candidate(spans.meshspan(), "node-2").campaign(8, 1)).start();

    assertThat(spans).within(Duration.ofSeconds(30)).raft().leaderElection().hasVotesReceived(1);
  }
}
