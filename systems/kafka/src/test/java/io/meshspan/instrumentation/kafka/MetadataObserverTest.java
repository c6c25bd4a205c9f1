package io.meshspan.instrumentation.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class MetadataObserverTest {
  private final SimulatedBroker broker = new SimulatedBroker(1);
  private final SimulatedNode node = broker.node;

  @BeforeEach
  void startWithAHealthyCluster() {
    broker.assign("orders", 2, 1, 1, 2, 3);
    broker.assign("payments", 3, 2, 1, 2, 3);
    node.run(1);
  }

  private List<String> inSyncChanges() {
    return node.values(
        "replication.in_sync_change",
        "replication.follower.id",
        "replication.in_sync.change",
        "replication.broker.state",
        "replication.partitions.names");
  }

  private List<String> leaderChanges() {
    return node.values(
        "replication.leader_change",
        "replication.leader.id",
        "replication.previous_leader.id",
        "replication.partitions.count");
  }

  private List<String> brokerChanges() {
    return node.values(
        "replication.broker_change", "replication.broker.id", "replication.broker.state");
  }

  private String underReplicated() {
    return node.last(
        "replication.status",
        "replication.partitions.under_replicated",
        "replication.under_replicated.names",
        "replication.out_of_sync.brokers");
  }

  private String roles() {
    return node.last(
        "replication.status", "replication.partitions.leading", "replication.partitions.following");
  }

  @Test
  void aHealthyBrokerSendsOnlyItsStatusOnceASecond() {
    node.run(9);

    assertThat(node.spans()).hasSize(10);
    assertThat(node.values("replication.status", "replication.broker.state"))
        .hasSize(10)
        .containsOnly("active");
    assertThat(roles()).isEqualTo("2 3");
    assertThat(underReplicated()).isEqualTo("0");
  }

  @Test
  void anInSyncSetThatShrinksAndGrowsIsReportedByItsLeader() {
    broker.assign("orders", 2, 1, 1, 2);
    broker.assign("payments", 3, 2, 1, 2);
    node.run(1);
    assertThat(underReplicated()).isEqualTo("2 [orders-0, orders-1] [kafka-3]");

    broker.assign("orders", 2, 1, 1, 2, 3);
    node.run(1);
    assertThat(underReplicated()).isEqualTo("0");
    assertThat(inSyncChanges())
        .containsExactly(
            "kafka-3 removed active [orders-0, orders-1]",
            "kafka-3 added active [orders-0, orders-1]");
    assertThat(leaderChanges()).isEmpty();
  }

  @Test
  void aFailoverNamesTheFencedBrokerAsPreviousLeaderAndRemovedFollower() {
    broker.fence(2);
    broker.assign("payments", 3, 1, 1, 3);
    node.run(1);

    assertThat(brokerChanges()).containsExactly("kafka-2 fenced");
    assertThat(leaderChanges()).containsExactly("kafka-1 kafka-2 3");
    assertThat(inSyncChanges())
        .containsExactly("kafka-2 removed fenced [payments-0, payments-1, payments-2]");
    assertThat(roles()).isEqualTo("5 0");
  }

  @Test
  void aLeaderThatHandsOverLeavesTheReportToItsSuccessor() {
    broker.assign("orders", 2, 3, 1, 2, 3);
    node.run(1);

    assertThat(leaderChanges()).isEmpty();
    assertThat(roles()).isEqualTo("0 5");
  }

  @Test
  void offlinePartitionsAreNamedUntilALeaderIsElected() {
    String[] offline = {"replication.partitions.offline", "replication.offline.names"};
    broker.assign("orders", 2, SimulatedBroker.NO_LEADER, 2);
    node.run(1);
    assertThat(node.last("replication.status", offline)).isEqualTo("2 [orders-0, orders-1]");

    broker.assign("orders", 2, 1, 1);
    node.run(1);
    assertThat(node.last("replication.status", offline)).isEqualTo("0");
    assertThat(leaderChanges()).containsExactly("kafka-1 2");
    assertThat(inSyncChanges()).containsExactly("kafka-2 removed active [orders-0, orders-1]");
  }

  @Test
  void aNewTopicHasNoPreviousLeaderAndADeletedOneIsNoChange() {
    broker.assign("refunds", 4, 1, 1, 2, 3);
    broker.deleteTopic("orders");
    node.run(1);

    assertThat(leaderChanges()).containsExactly("kafka-1 4");
    assertThat(inSyncChanges()).isEmpty();
    assertThat(roles()).isEqualTo("4 3");
  }

  @Test
  void aFencedBrokerIsRepeatedEveryTenSecondsUntilItReturns() {
    broker.transitionTo("LeaderState", 4, 1);
    broker.fence(3);
    node.run(25);
    broker.registerActive(3);
    node.run(25);

    assertThat(brokerChanges())
        .containsExactly("kafka-3 fenced", "kafka-3 fenced", "kafka-3 fenced", "kafka-3 active");
  }

  @Test
  void aNodeWithoutALeaderDoesNotRepeatItsStaleMetadata() {
    broker.transitionTo("UnattachedState", 4, SimulatedBroker.NO_LEADER);
    broker.fence(3);
    node.run(25);

    assertThat(brokerChanges()).containsExactly("kafka-3 fenced");
  }

  @Test
  void changesThatAreReplayedWhileCatchingUpAreNotReported() {
    broker.setCatchingUp(true);
    broker.fence(3);
    broker.assign("orders", 2, 1, 1, 2);
    node.run(1);

    assertThat(brokerChanges()).isEmpty();
    assertThat(inSyncChanges()).isEmpty();
  }

  @Test
  void aNodeThatIsNoBrokerHasNoReplicationStatus() {
    broker.unregister(1);
    node.clearSpans();
    node.run(3);

    assertThat(brokerChanges()).containsExactly("kafka-1 unregistered");
    assertThat(node.spans("replication.status")).isEmpty();
  }
}
