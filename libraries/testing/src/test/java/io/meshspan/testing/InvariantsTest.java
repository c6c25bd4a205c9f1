package io.meshspan.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.raft.RaftRole;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.testing.trace.TestSpanData;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class InvariantsTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();

  private void status(String node, long term, String leader) {
    spans
        .meshspan()
        .raft()
        .status(term, node.equals(leader) ? RaftRole.LEADER : RaftRole.FOLLOWER)
        .nodeId(node)
        .leaderId(leader)
        .close();
  }

  private void assertRaftFailsWith(String... parts) {
    assertThatThrownBy(() -> assertThat(spans).raft().satisfiesInvariants())
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(parts);
  }

  @Test
  void aCorrectHistorySatisfiesThem() {
    status("a", 1, "a");
    status("b", 1, "a");
    status("b", 2, "b");
    status("a", 1, "a");
    status("a", 2, "b");

    assertThat(spans).raft().satisfiesInvariants();
  }

  @Test
  void twoLeadersOfOneTermAreShown() {
    status("a", 1, "a");
    status("b", 1, "b");

    assertRaftFailsWith(
        "The invariant two-leaders is violated: raft.leader.id has more than one value:",
        "raft.leader.id=\"a\"",
        "raft.leader.id=\"b\"");
  }

  @Test
  void aVoteCountsAcrossTheVotersRestart() {
    spans.node("c").start().raft().voteDecision("c", 2, "a", true).close();
    spans.node("c").start().raft().voteDecision("c", 2, "b", true).close();

    assertRaftFailsWith(
        "The invariant double-vote is violated",
        "raft.candidate.id=\"a\"",
        "raft.candidate.id=\"b\"",
        "on c at");
  }

  @Test
  void onlyGrantedVotesOfOneVoterTermAndGroupAreCompared() {
    var raft = spans.meshspan().raft();
    raft.voteDecision("c", 2, "a", true).close();
    raft.voteDecision("c", 2, "a", true).close();
    raft.voteDecision("c", 2, "b", false).close();
    raft.voteDecision("b", 2, "b", true).close();
    raft.voteDecision("c", 3, "b", true).close();
    raft.voteDecision("c", 2, "b", true).groupId("other").close();

    assertThat(spans).raft().satisfiesInvariants();
  }

  @Test
  void theLastValuesOfRunningNodesMustAgree() {
    status("a", 1, "a");
    status("b", 2, "b");
    assertRaftFailsWith("stale-leader", "has not converged");

    spans.meshspan().mesh().nodeStop("a").close();

    assertThat(spans).raft().satisfiesInvariants();
  }

  @Test
  void onlyADurableValueMustSurviveARestart() {
    status("a", 5, "b");
    spans.meshspan().mesh().nodeStart("a").close();
    status("a", 1, "b");

    assertThat(spans).satisfies(Invariant.neverDecreases("t", "raft.*", "raft.term", false));
    assertRaftFailsWith("term-regression", "raft.term=5", "raft.term=1");
  }

  @Test
  void aLearnerMayRestartWithoutItsData() {
    status("b", 5, "b");
    status("a", 5, "b");
    spans
        .meshspan()
        .raft()
        .status(5, RaftRole.FOLLOWER)
        .nodeId("a")
        .leaderId("b")
        .voters(List.of("b"))
        .close();
    spans.meshspan().mesh().nodeStart("a").close();
    status("a", 0, "b");

    assertThat(spans).raft().satisfiesInvariants();
  }

  @Test
  void groupsAreKeptApart() {
    for (String id : List.of("a", "b")) {
      spans.meshspan().mesh().view(List.of(id)).nodeId(id).coordinatorId(id).groupId(id).close();
    }

    assertThat(spans).mesh().satisfiesInvariants();
  }

  @Test
  void aTestWithoutComparableSpansFails() {
    spans.meshspan().raft().status(1, RaftRole.FOLLOWER).close();
    assertRaftFailsWith("stale-leader compares nodes, but this span names none");

    assertThatThrownBy(() -> assertThat(spans).mesh().satisfiesInvariants())
        .hasMessageContaining("split-brain (no mesh.view with mesh.coordinator.id has ended)");
  }

  @Test
  void aFailureNamesTheNodesAndTheirTraces() {
    status("a", 1, "a");
    status("b", 1, "b");
    SpanData first = assertThat(spans).raft().status().span();

    assertRaftFailsWith(
        "on a at " + Instant.EPOCH.plusNanos(first.getEndEpochNanos()),
        "trace " + first.getTraceId(),
        "on b at ");
  }

  @Test
  void invariantsWithoutValuesAreLogged() {
    status("a", 1, "a");
    spans.meshspan().raft().voteDecision("a", 1, "a", true).close();
    Logger logger = Logger.getLogger(Invariant.class.getName());
    List<String> messages = new CopyOnWriteArrayList<>();
    logger.setFilter(record -> !messages.add(record.getMessage()));
    try {
      assertThat(spans).raft().satisfiesInvariants();
    } finally {
      logger.setFilter(null);
    }

    assertThat(messages)
        .contains("Not checked: diverged-replica (no raft.commit with raft.state.hash has ended).");
  }

  @Test
  void theWorkGrowsLinearlyWithTheNumberOfGroups() {
    assertThat(readsOfNames(200)).isLessThanOrEqualTo(10 * readsOfNames(20));
  }

  private static int readsOfNames(int groups) {
    AtomicInteger reads = new AtomicInteger();
    List<SpanData> all = new ArrayList<>();
    for (int i = 0; i < 3 * groups; i++) {
      SpanData status =
          TestSpanData.builder()
              .setName("raft.status")
              .setKind(SpanKind.INTERNAL)
              .setStartEpochNanos(i)
              .setEndEpochNanos(i)
              .setStatus(StatusData.unset())
              .setHasEnded(true)
              .setAttributes(
                  Attributes.builder()
                      .put("mesh.node.id", "n" + i % 3)
                      .put("raft.group.id", "g" + i / 3)
                      .put("raft.leader.id", "n0")
                      .build())
              .build();
      all.add(
          new DelegatingSpanData(status) {
            @Override
            public String getName() {
              reads.incrementAndGet();
              return super.getName();
            }
          });
    }
    SpansAssert.of(() -> all).raft().satisfiesInvariants();
    return reads.get();
  }
}
