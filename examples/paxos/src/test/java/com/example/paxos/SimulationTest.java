package com.example.paxos;

import static com.example.paxos.PaxosAssert.assertThatPaxos;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.meshspan.api.Meshspan;
import io.meshspan.testing.MeshspanExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes propose for one slot. The seed chooses their order, and which messages are lost. */
final class SimulationTest {
  private static final List<String> VALUES = List.of("red", "green", "blue");

  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  @TempDir Path logs;
  private long millis;

  /** Fails with {@code -Dbug}. */
  @Test
  void oneValueIsChosenThoughMessagesAreLost() {
    spans.forEachSeed(
        1,
        100,
        seed -> {
          assertDoesNotThrow(() -> simulate(new SplittableRandom(seed)));

          assertThatPaxos(spans).satisfiesInvariants();
          sometimes(ProposalOutcome.ADOPTED);
          sometimes(ProposalOutcome.NO_QUORUM);
        });
  }

  private void sometimes(ProposalOutcome outcome) {
    spans.sometimes("" + outcome, it -> assertThatPaxos(it).propose().hasOutcome(outcome));
  }

  private void simulate(SplittableRandom random) throws IOException {
    millis = 0;
    spans.useClock(() -> millis, MILLISECONDS);
    List<Acceptor> acceptors = new ArrayList<>();
    List<Proposer> proposers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Meshspan node = spans.node("node-" + (i + 1)).start();
      acceptors.add(new Acceptor(node, logs.resolve("log-" + i)));
      proposers.add(new Proposer(node, i, acceptors));
      proposers.get(i).useNetwork(() -> delivers(random));
    }
    if (System.getProperty("bug") != null) {
      proposers.get(2).ignoreAcceptedValues();
    }

    int first = random.nextInt(3);
    for (int turn = 0; turn < 3; turn++) {
      int i = (first + turn) % 3;
      proposers.get(i).propose(7, VALUES.get(i));
    }
    for (Acceptor each : acceptors) {
      each.close();
    }
  }

  /** A message takes 1 to 5 ms, and one in four is lost. */
  private boolean delivers(SplittableRandom random) {
    millis += random.nextInt(1, 6);
    return random.nextInt(4) > 0;
  }
}
