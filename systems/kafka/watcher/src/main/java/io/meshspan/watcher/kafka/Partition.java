package io.meshspan.watcher.kafka;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;

/**
 * One partition in the cluster's metadata.
 *
 * @param logId changes if the topic is created again; -1 if the cluster has no topic IDs
 * @param leader -1 if there is none
 * @param replicas without those that a reassignment is still filling, and without observers
 * @param observers replicas that are outside the ISR by design
 */
record Partition(
    TopicPartition name,
    long logId,
    boolean isInternal,
    int leader,
    List<Integer> replicas,
    List<Integer> inSync,
    List<Integer> observers) {
  private static final int MAX_LISTED = 16;

  static Partition of(TopicDescription topic, TopicPartitionInfo info) {
    boolean hasId = topic.topicId() != null && !topic.topicId().equals(Uuid.ZERO_UUID);
    return new Partition(
        new TopicPartition(topic.name(), info.partition()),
        hasId ? Integer.toUnsignedLong(topic.topicId().hashCode()) : -1,
        topic.isInternal(),
        info.leader() == null ? -1 : info.leader().id(),
        idsOf(info.replicas()),
        idsOf(info.isr()),
        List.of());
  }

  private static List<Integer> idsOf(List<Node> nodes) {
    return nodes.stream().map(Node::id).toList();
  }

  Partition withoutReplicas(List<Integer> adding) {
    List<Integer> kept =
        replicas.stream().filter(id -> inSync.contains(id) || !adding.contains(id)).toList();
    return new Partition(name, logId, isInternal, leader, kept, inSync, observers);
  }

  /**
   * Confluent Server lists a partition's observers last. One that was promoted to the ISR is a
   * replica.
   */
  Partition withObservers(int count) {
    if (count <= 0 || count >= replicas.size()) {
      return this;
    }
    List<Integer> last = replicas.subList(replicas.size() - count, replicas.size());
    return new Partition(
        name, logId, isInternal, leader, withoutReplicas(last).replicas(), inSync, last);
  }

  /** The replicas that its leader lacks. */
  List<Integer> outOfSync() {
    return leader < 0 || inSync.size() == replicas.size()
        ? List.of()
        : replicas.stream().filter(id -> !inSync.contains(id)).toList();
  }

  /** The first few names, for a span. */
  static List<String> firstNames(List<Partition> partitions) {
    return partitions.stream().limit(MAX_LISTED).map(each -> each.name().toString()).toList();
  }

  static Map<Integer, List<Partition>> byLeader(Stream<Partition> partitions) {
    return partitions.collect(Collectors.groupingBy(Partition::leader));
  }
}
