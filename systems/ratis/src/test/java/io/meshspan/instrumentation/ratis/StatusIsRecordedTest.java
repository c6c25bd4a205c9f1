package io.meshspan.instrumentation.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.Meshspan;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
final class StatusIsRecordedTest {
  private static final String STATUS = "raft.status";
  private static final String LEADER = "raft.leader.id";

  @TempDir Path directory;

  @Test
  void eachServerOfAnIdleGroupRepeatsItsStatus() throws IOException {
    try (Cluster cluster = new Cluster(directory, 3, Cluster.Tracing.WHOLE).started()) {
      for (Cluster.Member member : cluster.members) {
        await().atMost(Cluster.TIMEOUT).until(() -> member.recorded.spans(STATUS).size() > 3);
        SpanData status =
            awaitStatus(
                member,
                span ->
                    cluster.leader().id().equals(Recorded.value(span, LEADER))
                        && Recorded.number(span, "raft.commit.index") >= 0);

        assertThat(Recorded.value(status, "raft.role"))
            .isEqualTo(member.id().equals(Recorded.value(status, LEADER)) ? "leader" : "follower");
        assertThat(Recorded.value(status, "raft.voters")).isEqualTo(List.of("n1", "n2", "n3"));
        assertThat(Recorded.value(status, "raft.group.id"))
            .isEqualTo(cluster.group.getGroupId().getUuid().toString());
        assertThat(Recorded.value(status, "mesh.node.id")).isEqualTo("node-" + member.id());
        assertThat(Recorded.value(status, "mesh.member.id")).isEqualTo(member.id());
        assertThat(status.getEndEpochNanos()).isEqualTo(status.getStartEpochNanos());
      }
    }
  }

  @Test
  void acrossFailoversATermHasOneLeaderAndNoTermFalls() throws IOException {
    try (Cluster cluster = new Cluster(directory, 3, Cluster.Tracing.WHOLE).started()) {
      for (int round = 0; round < 3; round++) {
        Cluster.Member leader = cluster.leader();
        awaitStatus(leader, span -> Recorded.value(span, LEADER) != null);
        long term = leader.division().getInfo().getCurrentTerm();
        leader.stop();
        cluster.leader();
        leader.start();
        awaitStatus(leader, span -> termOf(span) > term && Recorded.value(span, LEADER) != null);
      }

      Map<Long, Object> leaders = new HashMap<>();
      for (Cluster.Member member : cluster.members) {
        List<SpanData> statuses = member.recorded.spans(STATUS);
        assertThat(statuses).map(StatusIsRecordedTest::termOf).isSorted();
        for (SpanData span : statuses) {
          Object leader = Recorded.value(span, LEADER);
          if (leader != null) {
            assertThat(leaders.computeIfAbsent(termOf(span), any -> leader)).isEqualTo(leader);
          }
        }
      }
      assertThat(leaders).hasSizeGreaterThan(3);
    }
  }

  @Test
  void aServerWithoutAMajorityNamesNoLeaderAndAStoppedOneIsSilent() throws IOException {
    try (Cluster cluster = new Cluster(directory, 2, Cluster.Tracing.WHOLE).started()) {
      Cluster.Member leader = cluster.leader();
      Cluster.Member follower = cluster.followers().get(0);
      awaitStatus(follower, span -> Recorded.value(span, LEADER) != null);
      leader.stop();
      awaitStatus(follower, span -> Recorded.value(span, LEADER) == null);

      int ofStopped = leader.recorded.spans(STATUS).size();
      int ofRunning = follower.recorded.spans(STATUS).size();
      await()
          .atMost(Cluster.TIMEOUT)
          .until(() -> follower.recorded.spans(STATUS).size() > ofRunning + 2);
      assertThat(leader.recorded.spans(STATUS)).hasSize(ofStopped);
    }
  }

  /** A recorder that misses announcements sees what a reader sees in the middle of a change. */
  @Test
  void aLeaderIsReportedOnlyForTheTermInWhichItWasAnnounced() throws IOException {
    try (Cluster cluster = new Cluster(directory, 1, Cluster.Tracing.WHOLE).started()) {
      Recorded recorded = new Recorded();
      GroupMember member = new GroupMember(Meshspan.of(recorded.openTelemetry), "n1", "group");
      StatusRecorder statuses = new StatusRecorder(member, cluster.leader().division());

      statuses.sweep(3);
      assertThat(recorded.spans(STATUS)).isEmpty();

      statuses.leaderChanged();
      for (int sweep = 0; sweep < 7; sweep++) {
        statuses.sweep(3);
      }
      assertThat(recorded.spans(STATUS))
          .as("in the first sweep, and then in every third")
          .map(span -> Recorded.value(span, LEADER))
          .containsExactly("n1", "n1", "n1");
    }
  }

  /** Waits until the newest status matches. */
  private static SpanData awaitStatus(Cluster.Member member, Predicate<SpanData> wanted) {
    List<SpanData> all =
        await()
            .atMost(Cluster.TIMEOUT)
            .until(
                () -> member.recorded.spans(STATUS),
                spans -> !spans.isEmpty() && wanted.test(spans.get(spans.size() - 1)));
    return all.get(all.size() - 1);
  }

  private static long termOf(SpanData span) {
    return Recorded.number(span, "raft.term");
  }
}
