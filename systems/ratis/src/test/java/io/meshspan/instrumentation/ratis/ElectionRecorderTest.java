package io.meshspan.instrumentation.ratis;

import static io.meshspan.instrumentation.ratis.ElectionRecorder.Vote.DENIED;
import static io.meshspan.instrumentation.ratis.ElectionRecorder.Vote.GRANTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Orders of Ratis's threads that a real cluster shows only now and then. */
final class ElectionRecorderTest {
  private final Recorded recorded = new Recorded();
  private final ElectionRecorder elections =
      new ElectionRecorder(new GroupMember(Meshspan.of(recorded.openTelemetry), "n1", "group"));

  @Test
  void aSecondRequestToAPeerEndsThePreVoteBeforeIt() {
    elections.preVoteRequested("n1", "n2", 4);
    elections.preVoteRequested("n1", "n3", 4);
    elections.preVoteRequested("n1", "n2", 4);
    elections.preVoteReceived("n2", DENIED, 4, 4);
    elections.preVoteRequested("n1", "n2", 4);
    elections.preVoteReceived("n2", GRANTED, 4, 4);
    elections.voteRequested("n1", 5);

    assertThat(values("raft.pre_vote", "raft.pre_vote.outcome"))
        .containsExactly("unanswered", "rejected", "passed");
    assertThat(values("raft.pre_vote", "raft.votes.received")).containsExactly(1L, 1L, 2L);
  }

  @Test
  void lateRequestsDoNotChangeAWonElection() {
    elections.preVoteRequested("n1", "n2", 4);
    elections.voteRequested("n1", 5);
    elections.preVoteRequested("n1", "n3", 4);
    elections.voteReceived("n2", GRANTED, 5, 5);
    elections.won("n1", 5);
    elections.voteRequested("n1", 5);

    assertThat(values("raft.leader_election", "raft.election.outcome")).containsExactly("won");
    assertThat(elections.isOpen()).isFalse();
  }

  private List<Object> values(String span, String attribute) {
    return recorded.spans(span).stream().map(each -> Recorded.value(each, attribute)).toList();
  }
}
