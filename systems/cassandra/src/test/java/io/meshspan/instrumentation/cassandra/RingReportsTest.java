package io.meshspan.instrumentation.cassandra;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;
import static io.opentelemetry.api.common.AttributeKey.longArrayKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.replication.RingState;
import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class RingReportsTest {
  private static final String STATUS = "replication.ring_status";
  private static final String PEER_STATUS = "replication.peer_status";

  private final SimulatedNode node = new SimulatedNode("cassandra", "a");
  private final SyncTimer syncs = new SyncTimer();
  private final CompactionSpace compactions =
      new CompactionSpace(List.of(new File("src/main"), new File("src/test"), new File("absent")));
  private final RingReports reports = new RingReports(syncs, compactions);
  private final List<SimulatedPeer> peers = new ArrayList<>();
  private final SimulatedPeer peer = add("b");
  private RingState state = RingState.NORMAL;

  /** Each reading is one round of traffic. */
  private static final class SimulatedPeer {
    String id;
    PeerReading.Status status = PeerReading.Status.ALIVE;
    PeerReading.Waits waits = new PeerReading.Waits(1, 0);
    PeerReading.Hints hints = PeerReading.Hints.NONE;
    boolean answers = true;
    boolean isLocal = true;
    boolean countsGossip = true;
    boolean countsAnswers = true;
    boolean isClosed;
    boolean wasMarkedDown;
    int requestsPerRound = 10;
    long received;
    long sent;
    long gossiped;

    PeerReading read() {
      received += answers ? 1 : 0;
      sent += requestsPerRound;
      PeerReading.Traffic traffic =
          new PeerReading.Traffic(
              received, sent, gossiped, 0, isClosed, !isClosed, countsGossip, countsAnswers);
      PeerReading reading =
          new PeerReading(id, status, wasMarkedDown, isLocal, traffic, waits, hints, 0);
      wasMarkedDown = false;
      return reading;
    }
  }

  RingReportsTest() {
    node.reporter()
        .everyRound(
            spans ->
                reports.report(
                    spans,
                    new NodeReading(state, "eu", "r1", "10.0.0.1:7000", "v", 70, 70, 0),
                    peers.stream().map(SimulatedPeer::read).toList(),
                    List.of()));
    node.run(5);
    node.clearSpans();
  }

  private SimulatedPeer add(String id) {
    SimulatedPeer added = new SimulatedPeer();
    added.id = id;
    peers.add(added);
    return added;
  }

  private List<String> links() {
    return node.values("mesh.link_change", "mesh.link.state", "mesh.link.reason");
  }

  private List<String> events() {
    return node.spans("mesh.node_discovery").stream()
        .flatMap(span -> span.getEvents().stream())
        .map(event -> event.getName())
        .toList();
  }

  @Test
  void aHealthyNodeSendsOneSpanASecondWithAnyNumberOfPeers() {
    IntStream.range(0, 200).forEach(i -> add("p" + i));
    node.run(1);
    node.clearSpans();
    node.run(10);
    assertThat(node.spans()).hasSize(10).allMatch(span -> span.getName().equals(STATUS));
  }

  @Test
  void spansStayBoundedWhenAHundredLinksFailAndEachIsReported() {
    IntStream.range(0, 99).forEach(i -> add("p" + i));
    node.run(1);
    node.clearSpans();
    for (SimulatedPeer each : peers) {
      each.answers = false;
      each.waits = new PeerReading.Waits(9, SECOND);
    }
    node.run(30);
    assertThat(node.spans()).hasSizeLessThanOrEqualTo(30 * 13);
    assertThat(Set.copyOf(node.values("mesh.link_change", "mesh.peer.id"))).hasSize(100);
    assertThat(Set.copyOf(node.values(PEER_STATUS, "replication.peer.id"))).hasSize(100);
  }

  @Test
  void aPeerThatGossipCallsAliveIsSilentWhileRequestsGetNoAnswer() {
    peer.answers = false;
    node.run(4);
    assertThat(node.last(STATUS, "replication.peers.silent", "replication.peers.down"))
        .isEqualTo("[cassandra-b]");
    assertThat(reports.missingPeers()).containsExactly(Map.entry("b", true));

    peer.answers = true;
    node.run(1);
    assertThat(links()).containsExactly("down timed_out", "up");
  }

  @Test
  void closedConnectionsAreReportedWithinASecond() {
    peer.answers = false;
    peer.isClosed = true;
    node.run(1);
    assertThat(links()).containsExactly("down closed");
  }

  @Test
  void oneLostRequestIsNoFaultOfTheLink() {
    peer.answers = false;
    peer.requestsPerRound = 0;
    peer.sent++;
    node.run(20);
    assertThat(links()).isEmpty();
  }

  @Test
  void unansweredGossipShowsACutWithoutRequests() {
    peer.answers = false;
    peer.waits = PeerReading.Waits.NONE;
    node.run(5, () -> peer.gossiped++);
    assertThat(links()).containsExactly("down timed_out");
  }

  @Test
  void connectionsWhoseCountersWereDroppedAreNotSilent() {
    peer.answers = false;
    peer.countsGossip = false;
    peer.countsAnswers = false;
    node.run(20, () -> peer.gossiped++);
    assertThat(links()).isEmpty();
  }

  @Test
  void gossipAloneShowsACutWhileAnswersAreNotCounted() {
    peer.answers = false;
    peer.countsAnswers = false;
    node.run(20);
    assertThat(links()).isEmpty();

    node.run(5, () -> peer.gossiped++);
    assertThat(links()).containsExactly("down timed_out");
  }

  @Test
  void aLinkThatIsNoLongerTriedDoesNotStayDown() {
    peer.answers = false;
    node.run(3);
    peer.waits = PeerReading.Waits.NONE;
    node.run(6);
    assertThat(links()).containsExactly("down timed_out", "unused");
  }

  @Test
  void aPauseOfThisNodeBlamesNeitherPeersNorTheDisk() {
    peer.answers = false;
    node.run(1);
    syncs.onStart(node.now());
    node.advanceMillis(30_000);
    syncs.onEnd(node.now());
    peer.waits = new PeerReading.Waits(9, 30 * SECOND);
    node.run(2);
    assertThat(node.spans()).allMatch(span -> span.getName().equals(STATUS));
    assertThat(node.values(STATUS, "replication.log.sync_time")).containsOnly("0.0");
  }

  @Test
  void aSyncShowsWhileItHangs() {
    syncs.onStart(node.now());
    node.run(3);
    syncs.onEnd(node.now());
    node.run(2);
    assertThat(node.values(STATUS, "replication.log.sync_time"))
        .containsExactly("0.5", "1.5", "2.5", "3.0", "0.0");
  }

  @Test
  void aPeerThatRestartsInOrderIsNeverLost() {
    peer.status = PeerReading.Status.SHUT_DOWN;
    peer.wasMarkedDown = true;
    peer.answers = false;
    peer.isClosed = true;
    node.run(10);
    peer.status = PeerReading.Status.NOT_ALIVE;
    node.run(5);
    assertThat(reports.missingPeers()).containsExactly(Map.entry("b", false));

    peer.status = PeerReading.Status.ALIVE;
    peer.answers = true;
    node.run(1);
    assertThat(events()).containsExactly("mesh.node.left", "mesh.node.discovered");
    assertThat(links()).isEmpty();
  }

  @Test
  void aFlapBetweenTwoRoundsIsReported() {
    peer.wasMarkedDown = true;
    node.run(1);
    assertThat(events()).containsExactly("mesh.node.lost", "mesh.node.discovered");
  }

  @Test
  void aRemovedPeerLeavesAndItsLinkIsReleased() {
    peer.answers = false;
    node.run(3);
    peers.clear();
    node.run(2);
    assertThat(events()).containsExactly("mesh.node.left");
    assertThat(links()).endsWith("unused");
    assertThat(node.last(STATUS, "replication.peers.count")).isEqualTo("0");
  }

  @Test
  void aDrainedNodeKeepsAnnouncingItsStopAndBlamesNoPeer() {
    state = RingState.STOPPED;
    peer.answers = false;
    node.run(60);
    assertThat(node.spans("mesh.node_stop")).hasSize(3);
    assertThat(links()).isEmpty();
  }

  @Test
  void waitsForAnotherDataCentreAreLeftOut() {
    add("far").isLocal = false;
    peers.forEach(each -> each.waits = new PeerReading.Waits(3, SECOND / 4));
    node.run(1);
    assertThat(node.values(PEER_STATUS, "replication.peer.id", "replication.peer.wait"))
        .containsExactly("cassandra-b 0.25");
  }

  @Test
  void hintsHaveAnAgeOnlyWhileThePeerMissesWrites() {
    peer.hints = new PeerReading.Hints(5, 90 * SECOND, 100 * SECOND);
    peer.waits = new PeerReading.Waits(3, SECOND);
    node.run(2);
    assertThat(node.values(PEER_STATUS, "replication.hints.created", "replication.hints.age"))
        .containsExactly("5 90.0", "0");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs device numbers")
  void aCompactionThatFitsIsReclaimableInEachDirectoryOfItsFileSystem() {
    for (long size : List.of(800L, 1L << 60)) {
      compactions.update(List.of(new CompactionSpace.Input(new File("src/main"), size, 0.25)));
      node.run(3);
    }

    assertThat(node.spans("replication.ring_status"))
        .map(span -> span.getAttributes().get(longArrayKey("replication.compactions.reclaimable")))
        .filteredOn(Objects::nonNull)
        .containsExactly(List.of(200L, 200L, 0L), List.of(0L, 0L, 0L));
  }
}
