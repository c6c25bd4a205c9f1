package io.meshspan.agent.server;

import static io.meshspan.agent.server.Cluster.VOTERS;
import static io.meshspan.agent.server.ReceivedSpans.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.server.Cluster.Leadership;
import io.meshspan.agent.server.ReceivedSpans.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * What both systems must show, with the agent on all three nodes. The tests share one cluster under
 * light load. A soak run takes the oldest version, and ends with faults.
 */
@Tag("slow")
@Tag("rounds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ClusterContract<C extends Cluster> {
  /** The order of tests with faults, which come after those without an order. */
  static final int FAULTS = Order.DEFAULT + 1;

  /** The diagnosis gives a node 15 seconds to settle, from its first span. */
  private static final Duration SETTLING = Duration.ofSeconds(16);

  /** The diagnosis holds a finding about a link back for 8 seconds. */
  private static final Duration HOLD_BACK = Duration.ofSeconds(9);

  /** Findings that are true of any node of a busy machine. */
  private static final Set<String> SLOWNESS =
      Set.of("slow-disk", "slow-follower", "slow-replica", "delay");

  private static final Set<String> ABSENCE = Set.of("silent", "kill", "pause");

  C cluster;
  ReceivedSpans spans;
  private Instant heardAt;

  abstract C create(Path directory);

  /** The resource's {@code service.namespace}; null if the system has no cluster id. */
  abstract String namespace();

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    cluster = create(directory);
    spans = cluster.spans;
    cluster.start(cluster.agent(), VOTERS);
    cluster.startLoad();
    awaitSpansFrom(Instant.EPOCH);
    heardAt = Instant.now();
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @Test
  void eachServerFindsItsNameAndSaysThatItIsTraced() {
    cluster.eventually(
        () -> {
          for (int id : VOTERS) {
            String node = cluster.nameOf(id);
            ReceivedSpan start = spans.latest(node, "mesh.node_start");
            assertThat(start.resource()).containsEntry("service.name", cluster.system);
            assertThat(start.resource().get("service.namespace")).isEqualTo(namespace());
            assertThat(cluster.logOf(id).lines().filter(line -> line.contains("Meshspan")))
                .singleElement()
                .asString()
                .contains("Meshspan traces", node);
          }
        });
  }

  @Test
  void eachStatusAgreesWithTheSystem() {
    cluster.eventually(
        () -> {
          Leadership leader = cluster.leadership();
          for (int id : VOTERS) {
            ReceivedSpan status = spans.latest(cluster.nameOf(id), "raft.status");
            assertThat(status.attributes())
                .containsAllEntriesOf(cluster.group())
                .containsEntry("raft.role", id == leader.id() ? "leader" : "follower")
                .containsEntry("raft.leader.id", cluster.nameOf(leader.id()))
                .containsEntry("raft.term", leader.term())
                .containsEntry("raft.voters", cluster.namesOf(VOTERS))
                .doesNotContainKey("raft.commit.wait_time");
            assertThat(number(status, "raft.commit.index")).isBetween(1L, 100_000L);
          }
        });
  }

  @Test
  void theLeaderHasWonItsTermWithAMajority() {
    cluster.eventually(
        () -> {
          Leadership leader = cluster.leadership();
          String node = cluster.nameOf(leader.id());
          ReceivedSpan election = spans.latest(node, "raft.leader_election");
          assertThat(election.attributes())
              .containsAllEntriesOf(cluster.group())
              .containsEntry("raft.election.outcome", "won")
              .containsEntry("raft.candidate.id", node)
              .containsEntry("raft.term", leader.term());
          assertThat(number(election, "raft.votes.received")).isBetween(2L, 3L);
          assertThat(election.events())
              .extracting(vote -> (String) vote.attributes().get("raft.vote.peer"))
              .isNotEmpty()
              .isSubsetOf(cluster.namesOf(Cluster.votersExcept(leader.id())));
        });
  }

  @Test
  void aCommitLeadsToTheSameEntryAtEachFollower() {
    cluster.eventually(
        () -> {
          Leadership leader = cluster.leadership();
          ReceivedSpan commit = secondLatest(cluster.nameOf(leader.id()), "raft.commit");
          assertThat(commit.attributes())
              .containsAllEntriesOf(cluster.group())
              .containsEntry("raft.role", "leader")
              .containsEntry("raft.term", leader.term());
          List<ReceivedSpan> copies = spans.childrenOf(commit, "raft.log_replicate");
          assertThat(copies)
              .extracting(copy -> (String) copy.attributes().get("raft.follower.id"))
              .containsExactlyInAnyOrderElementsOf(
                  cluster.namesOf(Cluster.votersExcept(leader.id())));
          for (ReceivedSpan copy : copies) {
            assertThat(spans.linkingTo(copy, "raft.log_replicate"))
                .singleElement()
                .extracting(ReceivedSpan::attributes, MAP)
                .containsEntry("mesh.node.id", copy.attributes().get("raft.follower.id"))
                .containsEntry("raft.replication.outcome", "matched")
                .containsEntry("raft.term", leader.term())
                .containsEntry("raft.log.index", number(commit, "raft.commit.index"));
          }
        });
  }

  @Test
  void eachServerReportsItsFlushes() {
    cluster.eventually(
        () -> {
          for (String node : cluster.namesOf(VOTERS)) {
            ReceivedSpan flush = spans.latest(node, "raft.log_flush");
            assertThat(flush.attributes()).containsAllEntriesOf(cluster.group());
            assertThat(flush.endEpochNanos()).isGreaterThan(flush.startEpochNanos());
          }
        });
  }

  @Test
  void linksToTheLeaderAreUpAndNoneIsDown() {
    awaitHealthyLinks();
  }

  @Test
  @Tag("soak")
  @Order(FAULTS)
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
  void aFrozenFollowerIsOneIncident() throws Exception {
    awaitSpansFrom(heardAt.plus(SETTLING));
    int follower = Cluster.votersExcept(cluster.awaitLeader().id()).get(0);
    List<Finding> earlier = spans.findings();

    cluster.freeze(follower);
    try {
      awaitFinding("pause", follower);
    } finally {
      cluster.resume(follower);
    }

    awaitHealthyLinks();
    cluster.eventually(
        () ->
            assertThat(spans.findings())
                .filteredOn(Finding::isOpen)
                .allMatch(each -> SLOWNESS.contains(each.kind())));
    assertNewIncidents(earlier, List.of(follower));
  }

  @Test
  @Tag("soak")
  @Order(FAULTS + 1)
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void aRollingRestartIsNoIncident() throws Exception {
    List<Finding> earlier = spans.findings();

    for (int id : VOTERS) {
      cluster.stop(id);
      Instant stoppedAt = Instant.now();
      cluster.start(cluster.agent(), List.of(id));
      awaitSpansFrom(stoppedAt);
    }
    heardAt = Instant.now();
    awaitSpansFrom(heardAt.plus(HOLD_BACK));
    awaitHealthyLinks();

    assertNewIncidents(earlier, List.of());
  }

  /** The leader stays down. */
  @Test
  @Tag("soak")
  @Order(FAULTS + 2)
  void aKilledLeaderIsOneIncident() throws Exception {
    awaitSpansFrom(heardAt.plus(SETTLING));
    int leader = cluster.awaitLeader().id();
    List<Finding> earlier = spans.findings();

    cluster.kill(leader);
    Instant killedAt = Instant.now();
    awaitFinding("kill", leader);
    theLeaderHasWonItsTermWithAMajority();
    awaitSpansFrom(killedAt.plus(HOLD_BACK));

    assertNewIncidents(earlier, List.of(leader));
  }

  /** The spans that belong to the latest one may still be on their way. */
  ReceivedSpan secondLatest(String node, String name) throws Exception {
    List<ReceivedSpan> all = spans.of(node, name);
    assertThat(all).as("%s of %s", name, node).hasSizeGreaterThan(1);
    return all.get(all.size() - 2);
  }

  private void awaitSpansFrom(Instant time) {
    for (String node : cluster.namesOf(cluster.running())) {
      cluster.eventually(() -> assertThat(spans.of(node, "raft.status", time)).isNotEmpty());
    }
  }

  private void awaitHealthyLinks() {
    cluster.eventually(
        () -> {
          int leader = cluster.leadership().id();
          for (int id : VOTERS) {
            assertThat(spans.linksOf(cluster.nameOf(id)).values())
                .allMatch(state -> state.equals("up") || state.equals("unused"));
          }
          for (String follower : cluster.namesOf(Cluster.votersExcept(leader))) {
            assertThat(spans.linksOf(follower)).containsEntry(cluster.nameOf(leader), "up");
          }
        });
  }

  private void awaitFinding(String kind, int id) {
    cluster.eventually(
        () ->
            assertThat(spans.findings())
                .anyMatch(
                    finding ->
                        finding.isOpen()
                            && finding.kind().equals(kind)
                            && finding.subjects().equals(List.of(cluster.nameOf(id)))));
  }

  /**
   * Expects one incident for each faulty node. Other nodes may be slow. A node that was absent less
   * than a minute ago continues that incident, so its new absence counts as one too.
   */
  private void assertNewIncidents(List<Finding> earlier, List<Integer> faulty) throws Exception {
    List<String> earlierIds = earlier.stream().map(Finding::id).toList();
    List<String> earlierIncidents = earlier.stream().map(Finding::incident).toList();
    List<Finding> findings = spans.findings();
    assertThat(
            findings.stream()
                .filter(
                    each ->
                        !SLOWNESS.contains(each.kind())
                            || each.subjects().equals(cluster.namesOf(faulty)))
                .filter(
                    each ->
                        !earlierIncidents.contains(each.incident())
                            || (ABSENCE.contains(each.kind()) && !earlierIds.contains(each.id())))
                .map(Finding::incident)
                .distinct())
        .as("%s", findings)
        .hasSameSizeAs(faulty);
  }
}
