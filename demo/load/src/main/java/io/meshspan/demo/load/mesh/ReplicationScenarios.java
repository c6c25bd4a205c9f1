package io.meshspan.demo.load.mesh;

import io.meshspan.api.replication.AppendSpan;
import io.meshspan.api.replication.BrokerState;
import io.meshspan.api.replication.CommitSpan;
import io.meshspan.api.replication.DiskOperation;
import io.meshspan.api.replication.FetchSpan;
import io.meshspan.api.replication.InSyncChange;
import io.meshspan.api.replication.ReplicaRole;
import io.meshspan.api.replication.ReplicationSpans;
import io.meshspan.api.replication.RingState;
import io.meshspan.api.replication.Trigger;
import io.meshspan.api.replication.WaitOutcome;
import java.util.List;
import java.util.stream.IntStream;

/** Partitions of topics, with a replica on each of three nodes. */
final class ReplicationScenarios extends Scenarios {
  private static final List<String> TOPICS = List.of("orders", "payments", "clicks");
  private static final int PARTITIONS_OF_A_TOPIC = 8;
  private static final int FOLLOWERS = 2;
  private static final int NODES_OF_A_DATACENTER = 50;

  private long offset = 4_100;

  private record Partition(
      String topic, String id, SimulatedNode leader, List<SimulatedNode> followers) {
    List<String> names() {
      return List.of(topic + "-" + id);
    }
  }

  ReplicationScenarios(ScenarioContext context) {
    super(context);
  }

  /** The leader appends a batch, and waits until its followers have fetched it. */
  void commit() {
    Partition partition = anyPartition();
    SimulatedNode leader = partition.leader();
    long first = offset;
    offset += random.between(1, 200);
    try (CommitSpan commit = spans(leader).commit(partition.topic(), partition.id())) {
      commit.firstOffset(first).lastOffset(offset - 1).leaderEpoch(4).trigger(Trigger.PROBE);
      append(spans(leader), leader, partition, first);
      context.atOnce(partition.followers(), follower -> fetch(follower, partition, first));
      commit.outcome(WaitOutcome.COMPLETED);
    }
  }

  /** Each node reports on its partitions. */
  void status() {
    context.atOnce(context.nodes(), this::report);
  }

  private void report(SimulatedNode node) {
    long leading = 0;
    long following = 0;
    for (int number = 0; number < TOPICS.size() * PARTITIONS_OF_A_TOPIC; number++) {
      Partition partition = partition(number);
      leading += partition.leader().equals(node) ? 1 : 0;
      following += partition.followers().contains(node) ? 1 : 0;
    }
    spans(node)
        .status(leading, following)
        .brokerState(BrokerState.ACTIVE)
        .underReplicated(0)
        .stalled(0)
        .offline(0)
        .run(span -> context.take(node, 5));
  }

  /** Each node reports as a member of a healthy ring. One has kept a hint, and compacts a table. */
  void ringStatus() {
    Partition partition = anyPartition();
    SimulatedNode node = partition.leader();
    context.atOnce(context.nodes(), this::reportRing);
    spans(node)
        .peerStatus(partition.followers().get(0).name())
        .peerWait(random.between(2, 20) / 1e3)
        .pendingRequests(1)
        .timeouts(0)
        .createdHints(1)
        .run(span -> context.take(node, 5));
    spans(node)
        .tableStatus("shop." + partition.topic())
        .pendingCompactions(random.between(1, 4))
        .run(span -> context.take(node, 5));
  }

  private void reportRing(SimulatedNode node) {
    int index = context.nodes().indexOf(node);
    spans(node)
        .ringStatus(
            RingState.NORMAL,
            "dc" + (1 + index / NODES_OF_A_DATACENTER),
            "rack" + (1 + index % (FOLLOWERS + 1)))
        .address(
            "10.0."
                + index / NODES_OF_A_DATACENTER
                + "."
                + (1 + index % NODES_OF_A_DATACENTER)
                + ":7000")
        .schemaVersion("5e0c7a1b")
        .peerCount(context.nodes().size() - 1L)
        .usualWait(0.002)
        .run(span -> context.take(node, 5));
  }

  /** A follower writes slowly, leaves the in-sync set, and joins it again. */
  void lag() {
    Partition partition = anyPartition();
    SimulatedNode follower = random.oneOf(partition.followers());
    spans(follower)
        .slowIo(DiskOperation.APPEND)
        .topic(partition.topic())
        .partition(partition.id())
        .run(span -> context.take(follower, 200_000));
    for (InSyncChange change : List.of(InSyncChange.REMOVED, InSyncChange.ADDED)) {
      spans(partition.leader())
          .inSyncChange(follower.name(), change, 1)
          .leaderId(partition.leader().name())
          .partitionNames(partition.names())
          .run(span -> context.take(partition.leader(), 20));
    }
  }

  /** A leader hands a partition over, restarts, and takes the partition back. */
  void restart() {
    Partition partition = anyPartition();
    SimulatedNode leader = partition.leader();
    SimulatedNode successor = partition.followers().get(0);
    change(successor, leader, BrokerState.SHUTTING_DOWN);
    handOver(partition, leader, successor);
    for (BrokerState state :
        List.of(BrokerState.STOPPED, BrokerState.STARTING, BrokerState.ACTIVE)) {
      change(successor, leader, state);
    }
    handOver(partition, successor, leader);
  }

  private void fetch(SimulatedNode follower, Partition partition, long first) {
    try (FetchSpan fetch =
        spans(partition.leader()).fetch(partition.topic(), partition.id(), follower.name())) {
      context.travel();
      append(spans(follower).continuing(received(fetch.trace())), follower, partition, first);
      context.travel();
      fetch.followerInSync(true).lastOffset(offset - 1).outcome(WaitOutcome.COMPLETED);
    }
  }

  /** A leader rejects one batch, and reports a healthy cleaner. */
  void oversizedBatch() {
    Partition partition = anyPartition();
    SimulatedNode node = partition.leader();
    spans(node)
        .oversizedBatch(partition.topic(), 1, 2 << 20, 1 << 20)
        .clientId("producer-" + random.between(1, 1_000_000))
        .run(span -> context.take(node, 20));
    spans(node).cleanerStatus(0, 0).run(span -> context.take(node, 20));
  }

  private void append(ReplicationSpans spans, SimulatedNode node, Partition partition, long first) {
    ReplicaRole role = node.equals(partition.leader()) ? ReplicaRole.LEADER : ReplicaRole.FOLLOWER;
    try (AppendSpan append = spans.append(partition.topic(), partition.id(), role)) {
      context.take(node, 120);
      append.firstOffset(first).lastOffset(offset - 1);
      context.fails(append, SimulatedFailure.DISK, partition.topic());
    }
  }

  private void change(SimulatedNode reporter, SimulatedNode broker, BrokerState state) {
    spans(reporter).brokerChange(broker.name(), state).run(span -> context.take(reporter, 20));
  }

  private void handOver(Partition partition, SimulatedNode from, SimulatedNode to) {
    spans(to)
        .leaderChange(to.name(), 1)
        .previousLeaderId(from.name())
        .partitionNames(partition.names())
        .run(span -> context.take(to, 20));
  }

  private Partition anyPartition() {
    return partition(random.between(0, TOPICS.size() * PARTITIONS_OF_A_TOPIC - 1));
  }

  /** Replicas are assigned to the nodes in turn. */
  private Partition partition(int number) {
    List<SimulatedNode> nodes = context.nodes();
    return new Partition(
        TOPICS.get(number / PARTITIONS_OF_A_TOPIC),
        Integer.toString(number % PARTITIONS_OF_A_TOPIC),
        nodes.get(number % nodes.size()),
        IntStream.rangeClosed(1, FOLLOWERS)
            .mapToObj(next -> nodes.get((number + next) % nodes.size()))
            .toList());
  }

  private static ReplicationSpans spans(SimulatedNode node) {
    return node.meshspan().replication();
  }
}
