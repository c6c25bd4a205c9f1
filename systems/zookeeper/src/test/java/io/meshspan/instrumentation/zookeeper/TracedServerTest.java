package io.meshspan.instrumentation.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.server.SimulatedNode;
import io.meshspan.instrumentation.zookeeper.SimulatedServer.Constant;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TracedServerTest {
  private final SimulatedServer server = new SimulatedServer();
  private final SimulatedNode node = server.node;

  private String status() {
    node.run(1);
    return node.last("raft.status", "raft.role", "raft.term", "raft.leader.id");
  }

  @Test
  void anElectedServerIsACandidateUntilItServes() {
    assertThat(status()).isEqualTo("candidate 4");
    server.beElectedBy(1L, 2L);
    assertThat(status()).isEqualTo("candidate 4");
    server.synchronize(5);
    assertThat(status()).isEqualTo("candidate 4");
    server.serve(5);
    assertThat(status()).isEqualTo("leader 5 zookeeper-1");
    assertThat(node.last("raft.status", "raft.protocol", "raft.group.id"))
        .isEqualTo("zab ensemble");
  }

  @Test
  void aFollowerNamesItsLeaderOnlyWhileItServes() {
    server.connectTo(2);
    server.synchronize(5);
    assertThat(status()).isEqualTo("follower 4");
    assertThat(server.hooks.isFollowing()).isFalse();

    server.serve(5);
    assertThat(status()).isEqualTo("follower 5 zookeeper-2");
    assertThat(server.hooks.isFollowing()).isTrue();

    server.startElection();
    assertThat(status()).isEqualTo("candidate 5");
    server.follow(3, 6);
    assertThat(status()).isEqualTo("follower 6 zookeeper-3");
  }

  @Test
  void aLeaderIsACandidateAsSoonAsItsShutdownBegins() {
    server.lead(5);
    server.hooks.onPhaseChange(ZabPhase.ELECTION);

    assertThat(status()).isEqualTo("candidate 5");
  }

  @Test
  void anObserverIsNeverACandidate() {
    server.peer.with(ZkAccessors.LEARNER_TYPE, Constant.OBSERVER);
    server.follow(2, 5);
    assertThat(status()).isEqualTo("observer 5 zookeeper-2");
    server.startElection();
    assertThat(status()).isEqualTo("observer 5");
    assertThat(node.spans("raft.leader_election")).isEmpty();
  }

  @Test
  void aReconfigurationChangesTheVotersWithinAPhase() {
    server.lead(5);
    server.reconfigure(List.of(10L, 2L, 1L), List.of(3L));
    node.run(1);

    assertThat(node.last("raft.status", "raft.voters"))
        .isEqualTo("[zookeeper-1, zookeeper-2, zookeeper-10]");
  }

  @Test
  void anIdleFollowerSendsOnlyItsStatusOnceASecond() {
    server.follow(2, 5);
    node.run(5, server.hooks.links::onLeaderPacket);
    node.clearSpans();
    node.run(30, server.hooks.links::onLeaderPacket);

    assertThat(node.spans()).map(SpanData::getName).hasSize(30).containsOnly("raft.status");
  }

  @Test
  void tracingStopsWhenAnEmbeddedServerIsShutDown() {
    node.run(1);
    assertThat(node.reporter().isStopped()).isFalse();

    server.peer.with(ZkAccessors.IS_RUNNING, false);
    node.run(0.5);
    assertThat(node.reporter().isStopped()).isTrue();
  }
}
