package io.meshspan.instrumentation.kafka;

import static io.meshspan.instrumentation.kafka.KafkaObjects.KAFKA;
import static io.meshspan.instrumentation.kafka.KafkaObjects.computed;
import static io.meshspan.instrumentation.kafka.KafkaObjects.scalaIterable;
import static io.meshspan.instrumentation.kafka.KafkaObjects.scalaOption;

import io.meshspan.instrumentation.common.hooks.StandIn;
import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Calls the hooks as Kafka's {@code Partition} does. It starts on broker 1 as leader in epoch 7,
 * with the followers 2 and 3 in sync. Each batch has ten records.
 */
final class SimulatedPartition {
  /** Kafka's partitions are equal if their names are. */
  public abstract static class EqualByName implements StandIn {
    private Object name() {
      return read("topic") + "-" + read("partitionId");
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof EqualByName that && name().equals(that.name());
    }

    @Override
    public int hashCode() {
      return name().hashCode();
    }
  }

  private static final int MIN_IN_SYNC = 2;

  private final SimulatedNode node;
  private final LocalReplicas replicas;
  private final StandIn partition;
  private final Map<Integer, Long> endOffsets = new HashMap<>(Map.of(1, 0L, 2, 0L, 3, 0L));
  private List<Integer> inSync = List.of(1, 2, 3);
  private long highWatermark;
  private long timestamp;
  private long transactionStart = Long.MAX_VALUE;

  SimulatedPartition(SimulatedBroker broker, int number) {
    node = broker.node;
    replicas = broker.hooks.replicas();
    partition =
        KAFKA
            .create(KafkaAccessors.PARTITION, EqualByName.class)
            .with(KafkaAccessors.TOPIC, "orders")
            .with(KafkaAccessors.PARTITION_ID, number)
            .with(KafkaAccessors.IS_LEADER, true)
            .with(KafkaAccessors.LEADER_EPOCH, 7)
            .with(KafkaAccessors.EPOCH_START, scalaOption(0L))
            .with(KafkaAccessors.TOPIC_ID, scalaOption(-2))
            .with(KafkaAccessors.IS_BELOW_MINIMUM, computed(() -> inSync.size() < MIN_IN_SYNC))
            .with(
                KafkaAccessors.IN_SYNC_STATE,
                computed(() -> KAFKA.with(KafkaAccessors.IN_SYNC_IDS, scalaIterable(inSync))))
            .with(KafkaAccessors.FOLLOWERS, scalaIterable(List.of(follower(2), follower(3))))
            .with(
                KafkaAccessors.LOCAL_LOG,
                scalaOption(
                    KAFKA
                        .with(KafkaAccessors.LOG_START, 0)
                        .with(
                            KafkaAccessors.LAST_STABLE,
                            computed(() -> Math.min(highWatermark, transactionStart)))
                        .with(KafkaAccessors.WATERMARK, computed(() -> highWatermark))
                        .with(KafkaAccessors.LOG_END, computed(() -> endOffsets.get(1)))));
  }

  void holdTransaction(long start, long end) {
    transactionStart = start;
    highWatermark = end;
  }

  private Object follower(int id) {
    return KAFKA
        .with(KafkaAccessors.FOLLOWER_ID, id)
        .with(
            KafkaAccessors.FOLLOWER_STATE,
            KAFKA.with(KafkaAccessors.FOLLOWER_END, computed(() -> endOffsets.get(id))));
  }

  /** Appends a batch with the current time. The first batch of a partition is a probe. */
  void append() {
    appendTaking(0);
  }

  void appendTaking(long millis) {
    timestamp = node.epochMillis();
    appendAsLeader(millis);
  }

  /** Repeats the last timestamp, so that the batch is no probe for three seconds after one. */
  void appendWithoutProbe() {
    appendAsLeader(0);
  }

  private void appendAsLeader(long millis) {
    long start = node.now();
    long first = endOffsets.get(1);
    node.advanceMillis(millis);
    endOffsets.put(1, first + 10);
    updateHighWatermark();
    replicas
        .of(partition)
        .appendedAsLeader(KafkaObjects.appendInfo(first, first + 9, timestamp), start);
  }

  void failAppend() {
    replicas.of(partition).appendedAsLeader(null, node.now());
  }

  void appendAsFollower(long firstOffset, long timestampMillis) {
    long start = node.now();
    node.advanceMillis(1);
    replicas
        .of(partition)
        .appendedAsFollower(
            KafkaObjects.records(7, firstOffset, timestampMillis),
            scalaOption(KafkaObjects.appendInfo(firstOffset, firstOffset + 9, timestampMillis)),
            start);
  }

  /** Kafka appends the empty records of a fetch response too. */
  void appendEmptyResponse() {
    replicas
        .of(partition)
        .appendedAsFollower(
            KAFKA.with(KafkaAccessors.BATCHES, List.of()),
            scalaOption(KafkaObjects.appendInfo(-1, -1, -1)),
            node.now());
  }

  /** These followers catch up with the leader. */
  void fetch(int... followers) {
    for (int id : followers) {
      fetchUpTo(id, endOffsets.get(1));
    }
  }

  void fetchUpTo(int follower, long endOffset) {
    endOffsets.put(follower, endOffset);
    updateHighWatermark();
  }

  void setInSync(Integer... ids) {
    inSync = List.of(ids);
    updateHighWatermark();
  }

  void setLeaderEpoch(int epoch) {
    partition.with(KafkaAccessors.LEADER_EPOCH, epoch);
  }

  void becomeFollower(int epoch) {
    partition.with(KafkaAccessors.LEADER_EPOCH, epoch).with(KafkaAccessors.IS_LEADER, false);
  }

  void truncateUncommitted() {
    endOffsets.put(1, highWatermark);
  }

  /** Kafka's {@code Partition}. */
  Object partition() {
    return partition;
  }

  void deleteLog() {
    partition.with(KafkaAccessors.LOCAL_LOG, scalaOption(null));
  }

  private void updateHighWatermark() {
    highWatermark =
        Math.max(highWatermark, inSync.stream().mapToLong(endOffsets::get).min().orElseThrow());
    replicas.progressed(partition);
  }
}
