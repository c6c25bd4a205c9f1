package io.meshspan.instrumentation.zookeeper;

import static io.meshspan.instrumentation.zookeeper.SimulatedServer.ZOOKEEPER;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.hooks.StandIn;
import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class QuorumLinksTest {
  /** ZooKeeper's {@code LearnerHandler} is a thread that ends with its connection. */
  public static class HandlerThread extends Thread {
    private final CountDownLatch closed = new CountDownLatch(1);

    @Override
    public void run() {
      try {
        closed.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The leader's connection to a follower or an observer. */
  private final class Learner {
    private final StandIn handler =
        ZOOKEEPER.create(ZkAccessors.QUORUM + "LearnerHandler", HandlerThread.class);
    private long packets;

    Learner(long id) {
      handler
          .with(ZkAccessors.LEARNER_ID, id)
          .with(ZkAccessors.FORWARDING_SINCE, 1L)
          .with(ZkAccessors.PACKETS_RECEIVED, 0L);
      ((Thread) handler).start();
      learners.add(this);
    }

    void ping() {
      links.onPing(handler);
    }

    void pingAndAnswer() {
      ping();
      handler.with(ZkAccessors.PACKETS_RECEIVED, ++packets);
    }

    void close() throws InterruptedException {
      ((HandlerThread) handler).closed.countDown();
      ((Thread) handler).join();
    }
  }

  private final SimulatedServer server = new SimulatedServer();
  private final SimulatedNode node = server.node;
  private final QuorumLinks links = server.hooks.links;
  private final List<Learner> learners = new ArrayList<>();

  @AfterEach
  void closeConnections() throws InterruptedException {
    for (Learner learner : learners) {
      learner.close();
    }
  }

  private List<String> changes() {
    return node.values("mesh.link_change", "mesh.peer.id", "mesh.link.state", "mesh.link.reason");
  }

  /** Leads until the link to a learner is up, and discards the spans so far. */
  private Learner leadWith(long learnerId) {
    server.lead(5);
    Learner learner = new Learner(learnerId);
    node.run(2, learner::pingAndAnswer);
    assertThat(changes()).containsExactly("zookeeper-" + learnerId + " up");
    node.clearSpans();
    return learner;
  }

  @Test
  void aFollowerTimesOutItsSilentLeaderUntilAPacketArrives() {
    server.follow(2, 5);
    node.run(2, links::onLeaderPacket);
    node.run(2);
    assertThat(changes()).containsExactly("zookeeper-2 up");

    node.run(0.5);
    node.run(1, links::onLeaderPacket);
    assertThat(changes())
        .containsExactly("zookeeper-2 up", "zookeeper-2 down timed_out", "zookeeper-2 up");
  }

  @Test
  void aFollowerThatReceivesASnapshotHasNoTimeout() {
    server.connectTo(2);
    server.synchronize(5);
    node.run(30);

    assertThat(changes()).containsExactly("zookeeper-2 up");
  }

  @Test
  void aFollowerThatWasPausedDoesNotBlameItsLeader() {
    server.follow(2, 5);
    node.run(2, links::onLeaderPacket);
    node.advanceMillis(15_000);
    node.run(0.5);
    node.run(2, links::onLeaderPacket);

    assertThat(changes()).containsExactly("zookeeper-2 up");
  }

  @Test
  void aFollowerReportsItsDeadLeaderAndThenUsesTheNewOne() {
    server.follow(2, 5);
    node.run(2, links::onLeaderPacket);
    server.setElectionConnections(3L);
    server.startElection();
    server.follow(3, 6);
    node.run(5, links::onLeaderPacket);

    assertThat(changes())
        .containsExactly(
            "zookeeper-2 up", "zookeeper-3 up", "zookeeper-2 down closed", "zookeeper-2 unused");
  }

  @Test
  void aDeadVoterIsDownDuringAnElectionUntilItVotes() {
    node.run(1);
    server.setElectionConnections(3L);
    node.run(2);
    server.setElectionConnections(2L, 3L);
    node.run(2);
    assertThat(changes()).containsExactly("zookeeper-2 down closed");

    links.onVote(2);
    node.run(1);
    assertThat(changes()).containsExactly("zookeeper-2 down closed", "zookeeper-2 unused");
  }

  @Test
  void aLeaderTimesOutAFollowerThatIgnoresPingsAndRepeatsItEveryTenSeconds() {
    Learner follower = leadWith(2);
    node.run(2, follower::ping);
    assertThat(changes()).isEmpty();

    node.run(20, follower::ping);
    node.run(20, follower::pingAndAnswer);
    assertThat(changes())
        .containsExactly(
            "zookeeper-2 down timed_out",
            "zookeeper-2 down timed_out",
            "zookeeper-2 down timed_out",
            "zookeeper-2 up");
  }

  @Test
  void aLeaderThatSendsNoPingsTimesOutNoFollower() {
    leadWith(2);
    node.run(30);

    assertThat(changes()).isEmpty();
  }

  @Test
  void aFollowerThatIsSynchronizingNeedNotAnswerPings() {
    server.lead(5);
    node.run(30, new Learner(2)::ping);

    assertThat(changes()).containsExactly("zookeeper-2 up");
  }

  @Test
  void aLearnerHasNoLinkUntilItHasRegistered() {
    server.lead(5);
    Learner unknown = new Learner(2);
    unknown.handler.with(ZkAccessors.FORWARDING_SINCE, 0L);
    node.run(5, unknown::ping);

    assertThat(changes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 4})
  void aDeadFollowerOrObserverIsClosedUntilItConnectsAgain(long id) throws InterruptedException {
    server.reconfigure(List.of(1L, 2L, 3L), List.of(4L));
    node.run(10);
    leadWith(id).close();
    server.setElectionConnections(id == 2 ? new Long[] {3L} : new Long[] {2L, 3L});
    node.run(5);
    node.run(1, new Learner(id)::pingAndAnswer);

    assertThat(changes())
        .containsExactly("zookeeper-" + id + " down closed", "zookeeper-" + id + " up");
  }

  @Test
  void aNewConnectionReplacesOneThatTheLeaderHasNotGivenUp() {
    Learner old = leadWith(2);
    Learner reconnected = new Learner(2);
    node.run(
        10,
        () -> {
          old.ping();
          reconnected.pingAndAnswer();
        });

    assertThat(changes()).isEmpty();
  }

  @Test
  void aServerThatAReconfigurationRemovesIsUnusedAndNotDown() throws InterruptedException {
    Learner removed = leadWith(2);
    server.reconfigure(List.of(1L, 3L), List.of());
    server.setElectionConnections();
    removed.close();
    node.run(5);
    server.setElectionConnections(3L);
    node.run(30);

    assertThat(changes()).containsExactly("zookeeper-2 unused");
  }
}
