package io.meshspan.instrumentation.common.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.RaftAttributes;
import io.meshspan.api.raft.RaftProtocol;
import io.meshspan.api.raft.RaftRole;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RaftMemberTest {
  private static final RaftGroup GROUP = new RaftGroup(RaftProtocol.KRAFT, "metadata");
  private static final List<Long> VOTERS = List.of(1L, 2L, 3L);
  private static final LogEntry ENTRY = new LogEntry(4, 70, 2, 1_790_000_000_000L);

  private final Node node = new Node(1);
  private final RaftMember member = new RaftMember(node.reporter, GROUP);
  private final ReplicatedLog log = member.log();

  private void propose() {
    member.update(new RaftStatus(RaftRole.LEADER, 4, 1, VOTERS));
    log.proposed(ENTRY.index());
    log.proposedProbe(ENTRY, System.nanoTime(), VOTERS);
  }

  @Test
  void reportsEachChangeAndThenOnceASecond() {
    member.update(new RaftStatus(RaftRole.CANDIDATE, 4, RaftStatus.NO_LEADER, VOTERS));
    node.run(3, () -> member.update(new RaftStatus(RaftRole.FOLLOWER, 4, 2, VOTERS)));
    assertThat(node.values("raft.status", "mesh.node.id", "raft.role", "raft.leader.id"))
        .hasSize(2 + 3)
        .startsWith("db-1 candidate")
        .endsWith("db-1 follower db-2");
  }

  @Test
  void aProbeIsOneTraceAtTheLeaderAndAFollowerRefersToItsOwnCopy() {
    propose();
    log.acknowledged(2, 69);
    log.acknowledged(3, 70);
    log.committed(70);
    node.run(1);
    assertThat(node.spans("raft.commit")).as("while a voter lacks the entry").isEmpty();
    log.acknowledged(2, 75);
    node.run(1);
    Node follower = new Node(3);
    new RaftMember(follower.reporter, GROUP).log().storedProbe(ENTRY, System.nanoTime());
    follower.run(1);

    SpanData commit = node.spans("raft.commit").get(0);
    String alias =
        follower.spans("raft.log_replicate").get(0).getLinks().get(0).getSpanContext().getTraceId();
    assertThat(node.spans("raft.log_replicate"))
        .hasSize(2)
        .allMatch(copy -> copy.getParentSpanId().equals(commit.getSpanId()))
        .filteredOn(copy -> copy.getLinks().get(0).getSpanContext().getTraceId().equals(alias))
        .singleElement()
        .satisfies(
            copy ->
                assertThat(copy.getAttributes().get(RaftAttributes.RAFT_FOLLOWER_ID))
                    .isEqualTo("db-3"));
  }

  @Test
  void anEntryThatIsNotCommittedHasNoCommitSpanAndShowsInTheStatus() {
    propose();
    node.run(7);
    assertThat(node.spans("raft.commit")).isEmpty();
    assertThat(node.values("raft.log_replicate", "raft.replication.outcome"))
        .containsExactly("unreachable", "unreachable");
    List<String> waits = node.values("raft.status", "raft.commit.wait_time");
    assertThat(Double.parseDouble(waits.get(waits.size() - 1))).isGreaterThanOrEqualTo(6);
    log.committed(70);
    node.run(1);
    assertThat(node.values("raft.status", "raft.commit.index", "raft.commit.wait_time"))
        .endsWith("70");
  }

  @Test
  void aDeposedLeaderCallsNoFollowerUnreachable() {
    propose();
    member.update(new RaftStatus(RaftRole.FOLLOWER, 5, 2, VOTERS));
    node.run(7);
    assertThat(node.spans("raft.log_replicate")).isEmpty();
  }

  @Test
  void recordsTheLongestFlushOfASecond() {
    for (long seconds : new long[] {1, 300, 2}) {
      log.flushed(System.nanoTime() - seconds * Reporter.SECOND);
    }
    node.run(3);
    assertThat(node.spans("raft.log_flush"))
        .singleElement()
        .satisfies(
            span ->
                assertThat(span.getEndEpochNanos() - span.getStartEpochNanos())
                    .isGreaterThanOrEqualTo(300 * Reporter.SECOND));
  }

  @Test
  void anElectionCountsTheCandidatesOwnVoteOnce() {
    Candidacy candidacy = member.stand();
    candidacy.voted(1, true);
    candidacy.voted(2, true);
    candidacy.voted(3, false);
    candidacy.endElection(5, ElectionOutcome.WON);
    node.run(1);
    assertThat(node.values("raft.leader_election", "raft.term", "raft.votes.received"))
        .containsExactly("5 2");
    assertThat(node.spans("raft.leader_election").get(0).getEvents()).hasSize(2);
  }
}
