package com.example.paxos;

import static com.example.paxos.PaxosAssert.assertThatPaxos;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.testing.MeshspanExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

final class ProposerTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  private final List<Acceptor> acceptors = new ArrayList<>();

  @BeforeEach
  void startAcceptors(@TempDir Path logs) throws IOException {
    for (int i = 0; i < 3; i++) {
      acceptors.add(new Acceptor(spans.meshspan(), logs.resolve("log-" + i)));
    }
  }

  @AfterEach
  void closeLogs() throws IOException {
    for (Acceptor each : acceptors) {
      each.close();
    }
  }

  private Proposer proposer(int index) {
    return new Proposer(spans.meshspan(), index, acceptors);
  }

  @Test
  void aMajorityChoosesAValue() throws IOException {
    acceptors.get(2).close();

    assertThat(proposer(0).propose(7, "red")).contains("red");

    assertThatPaxos(spans).propose().hasSlot(7).hasOutcome(ProposalOutcome.CHOSEN).hasNotFailed();
    assertThatPaxos(spans).accept().hasOutcome(Vote.GRANTED).times(2);
    assertThatPaxos(spans).accept().hasOutcome(Vote.STORAGE_ERROR).hasFailed();
  }

  @Test
  void aPreemptedProposerAdoptsTheChosenValue() {
    assertThat(proposer(2).propose(7, "red")).contains("red");

    assertThat(proposer(0).propose(7, "blue")).contains("red");

    assertThatPaxos(spans).prepare().hasOutcome(Vote.PREEMPTED).hasNotFailed().times(3);
    assertThatPaxos(spans).propose().hasOutcome(ProposalOutcome.ADOPTED).hasRounds(2);
  }

  /** Fails with {@code -Dbug}. */
  @Test
  void competingProposersChooseOneValue() {
    Proposer last = proposer(2);
    if (System.getProperty("bug") != null) {
      last.ignoreAcceptedValues();
    }

    proposer(0).propose(7, "red");
    last.propose(7, "blue");

    assertThatPaxos(spans).satisfiesInvariants();
  }

  @Test
  void withoutAMajorityNothingIsAccepted() throws IOException {
    acceptors.get(1).close();
    acceptors.get(2).close();

    assertThat(proposer(0).propose(7, "red")).isEmpty();

    assertThatPaxos(spans).propose().hasOutcome(ProposalOutcome.NO_QUORUM).hasFailed();
    assertThatPaxos(spans).noAccept();
  }
}
