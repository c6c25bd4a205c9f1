package io.meshspan.watcher.kafka;

import io.meshspan.instrumentation.common.server.ClientNames;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/**
 * The brokers and partitions at one reading.
 *
 * @param at when the brokers were listed, as by {@link System#nanoTime()}
 * @param addresses of the brokers that the cluster lists
 * @param answering those of them that answer the watcher
 */
record ClusterMetadata(
    long at,
    Map<Integer, String> addresses,
    Set<Integer> answering,
    Set<String> topics,
    Map<TopicPartition, Partition> partitions) {

  private static final String OFFSETS_TOPIC = "__consumer_offsets";

  /** Empty if the cluster cannot be read. */
  static Optional<ClusterMetadata> read(Admin admin, Requests requests, WatcherConfig config) {
    var nodes =
        requests.one(
            Fact.BROKERS,
            () -> admin.describeCluster(requests.timed(new DescribeClusterOptions())).nodes());
    long at = System.nanoTime();
    var names =
        nodes.flatMap(
            any ->
                requests.one(
                    Fact.TOPICS,
                    () ->
                        admin
                            .listTopics(requests.timed(new ListTopicsOptions().listInternal(true)))
                            .names()));
    if (names.isEmpty()) {
      return Optional.empty();
    }
    List<String> watched = names.get().stream().filter(config::watchesTopic).sorted().toList();
    Map<String, TopicDescription> topics =
        requests.each(
            Fact.TOPICS,
            watched,
            asked ->
                admin
                        .describeTopics(asked, requests.timed(new DescribeTopicsOptions()))
                        .topicNameValues()
                    ::get);
    requests.gaps.mayBeHidden(Fact.TOPICS, config.topics().describeMissing("topic", names.get()));
    // Without most topics, brokers would seem to have no replicas.
    if (topics.size() * 2 < watched.size()) {
      return Optional.empty();
    }
    Map<TopicPartition, Partition> partitions = new LinkedHashMap<>();
    for (TopicDescription topic : topics.values()) {
      topic.partitions().stream()
          .map(info -> Partition.of(topic, info))
          .forEach(each -> partitions.put(each.name(), each));
    }
    Map<Integer, String> addresses = new TreeMap<>();
    nodes.get().forEach(each -> addresses.put(each.id(), each.host() + ":" + each.port()));
    Set<Integer> answering = probe(admin, requests, addresses.keySet());
    if (partitions.values().stream()
        .anyMatch(each -> !Collections.disjoint(each.outOfSync(), answering))) {
      requests
          .one(
              Fact.REASSIGNMENTS,
              () ->
                  admin
                      .listPartitionReassignments(
                          requests.timed(new ListPartitionReassignmentsOptions()))
                      .reassignments())
          .orElse(Map.of())
          .forEach(
              (name, move) ->
                  partitions.computeIfPresent(
                      name, (any, old) -> old.withoutReplicas(move.addingReplicas())));
    }
    return Optional.of(new ClusterMetadata(at, addresses, answering, topics.keySet(), partitions));
  }

  /** Sends each broker an ApiVersions request, which needs no right. */
  private static Set<Integer> probe(Admin admin, Requests requests, Set<Integer> brokers) {
    Function<Integer, KafkaFuture<Boolean>> send =
        id ->
            admin
                .describeFeatures(requests.timed(new DescribeFeaturesOptions().nodeId(id)))
                .featureMetadata()
                .thenApply(any -> true);
    return requests
        .<Integer, Boolean>each(
            Fact.BROKERS,
            brokers,
            asked -> asked.stream().collect(Collectors.toMap(id -> id, send))::get)
        .keySet();
  }

  List<Integer> unreachable() {
    return addresses.keySet().stream().filter(id -> !answering.contains(id)).toList();
  }

  String describeUnreachable(int broker) {
    return "The offsets, groups and disks of "
        + BrokerSpans.nameOf(broker)
        + " are not watched: it does not answer at its advertised address, "
        + ClientNames.clean(addresses.get(broker))
        + ".";
  }

  /** Whether the internal topics are visible, and the one for transactions is not among them. */
  boolean lacksTransactionLog() {
    return topics.contains(OFFSETS_TOPIC) && !topics.contains("__transaction_state");
  }

  /** A group's coordinator by Kafka's rule, or any broker if the topic of offsets is hidden. */
  int presumedCoordinatorOf(String group) {
    int count = 0;
    while (partitions.containsKey(new TopicPartition(OFFSETS_TOPIC, count))) {
      count++;
    }
    int leader =
        count == 0
            ? -1
            : partitions
                .get(new TopicPartition(OFFSETS_TOPIC, Utils.abs(group.hashCode()) % count))
                .leader();
    return leader < 0 ? Collections.min(addresses.keySet()) : leader;
  }

  /** Takes the number of observers of each topic. */
  ClusterMetadata withObservers(ToIntFunction<String> observers) {
    Map<TopicPartition, Partition> changed = new LinkedHashMap<>(partitions);
    changed.replaceAll((name, each) -> each.withObservers(observers.applyAsInt(name.topic())));
    return new ClusterMetadata(at, addresses, answering, topics, changed);
  }
}
