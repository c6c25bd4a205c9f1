package io.meshspan.examples;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.testing.MeshspanExtension;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SimulatedElectionsTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  private long millis;

  @Test
  void aTermNeverFallsAcrossRestarts() {
    spans.forEachSeed(
        1,
        100,
        seed -> {
          Random random = new Random(seed);
          millis = 0;
          spans.useClock(() -> millis, MILLISECONDS);

          for (int term = 1; term <= 5; term++) {
            millis += 150 + random.nextInt(150);
            var process = spans.node("node-1").start();
            new Candidate(process, "node-1").campaign(term, 1 + random.nextInt(3));
            process.raft().status(term, RaftRole.CANDIDATE).close();
          }

          assertThat(spans).raft().satisfiesInvariants();
          spans.sometimes(
              "a lost election", it -> it.raft().leaderElection().hasOutcome(ElectionOutcome.LOST));
        });
  }
}
