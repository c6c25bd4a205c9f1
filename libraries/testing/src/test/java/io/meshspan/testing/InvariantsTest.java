package io.meshspan.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.raft.RaftRole;
import java.util.List;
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
        .hasMessageContaining("No mesh.view with mesh.coordinator.id has ended");
  }
}
