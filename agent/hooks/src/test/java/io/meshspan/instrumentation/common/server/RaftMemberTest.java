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
  private static final RaftGroupDescriptor GROUP =
      new RaftGroupDescriptor(RaftProtocol.KRAFT, "metadata", /* observesAllVotes= */ true);
  private static final List<String> VOTERS = List.of("1", "2", "3");
  private static final LogEntry ENTRY = new LogEntry(4, 70, 2, 1_790_000_000_000L);

  private final SimulatedNode node = new SimulatedNode("db", "1");
  private final RaftMember member = new RaftMember(node.reporter(), GROUP);
  private final ReplicatedLog log = member.log();

  private void propose() {
    member.update(new RaftStatus(RaftRole.LEADER, 4, "1", VOTERS));
    log.proposed(ENTRY.index());
    log.probeProposed(ENTRY, node.now(), VOTERS);
  }

  @Test
  void reportsEachChangeAndThenOnceASecond() {
    member.update(new RaftStatus(RaftRole.CANDIDATE, 4, null, VOTERS));
    node.run(3, () -> member.update(new RaftStatus(RaftRole.FOLLOWER, 4, "2", VOTERS)));
    assertThat(node.values("raft.status", "mesh.node.id", "raft.role", "raft.leader.id"))
        .hasSize(2 + 3)
        .startsWith("db-1 candidate")
        .endsWith("db-1 follower db-2");
  }

  @Test
  void aProbeIsOneTraceAtTheLeaderAndAFollowerRefersToItsOwnCopy() {
    propose();
    log.acknowledged("2", 69);
    log.acknowledged("3", 70);
    log.committed(70);
    node.run(1);
    assertThat(node.spans("raft.commit")).as("while a voter lacks the entry").isEmpty();
    log.acknowledged("2", 75);
    node.run(1);
    SimulatedNode follower = new SimulatedNode("db", "3");
    new RaftMember(follower.reporter(), GROUP).log().probeStored(ENTRY, follower.now());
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
    member.update(new RaftStatus(RaftRole.FOLLOWER, 5, "2", VOTERS));
    node.run(7);
    assertThat(node.spans("raft.log_replicate")).isEmpty();
  }

  @Test
  void recordsTheLongestFlushOfASecond() {
    for (long seconds : new long[] {1, 300, 2}) {
      log.flushed(node.now() - seconds * SpanReporter.SECOND);
    }
    node.run(3);
    assertThat(node.values("raft.log_flush", "duration")).containsExactly("300000ms");
  }

  @Test
  void nodeIdsAreTextAndNumbersKeepTheirOrder() {
    String uuid = "0f8fad5b-d9cb-469f-a165-70867728950e";
    member.update(new RaftStatus(RaftRole.FOLLOWER, 4, uuid, List.of("10", uuid, "9")));
    node.run(1);

    assertThat(node.last("raft.status", "raft.leader.id", "raft.voters"))
        .isEqualTo("db-%1$s [db-9, db-10, db-%1$s]".formatted(uuid));
  }

  @Test
  void anElectionWithoutSeenVotesHasACountOnlyIfTheHooksSeeAllVotes() {
    RaftGroupDescriptor partial =
        new RaftGroupDescriptor(RaftProtocol.KRAFT, "other", /* observesAllVotes= */ false);
    member.startElection().endElection(5, ElectionOutcome.LOST);
    new RaftMember(node.reporter(), partial).startElection().endElection(5, ElectionOutcome.LOST);
    node.run(1);

    assertThat(node.values("raft.leader_election", "raft.group.id", "raft.votes.received"))
        .containsExactly("metadata 1", "other");
  }

  @Test
  void anElectionCountsTheCandidatesOwnVoteOnce() {
    ElectionAttempt attempt = member.startElection();
    attempt.voted("1", true);
    attempt.voted("2", true);
    attempt.voted("3", false);
    attempt.endElection(5, ElectionOutcome.WON);
    node.run(1);
    assertThat(node.values("raft.leader_election", "raft.term", "raft.votes.received"))
        .containsExactly("5 2");
    assertThat(node.spans("raft.leader_election").get(0).getEvents()).hasSize(2);
  }
}
