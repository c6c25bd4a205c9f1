package io.meshspan.watcher.kafka;

import io.meshspan.instrumentation.common.server.ClientNames;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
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
import org.apache.kafka.common.errors.TimeoutException;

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

  /** Empty if the cluster cannot be read. */
  static Optional<ClusterMetadata> read(Admin admin, Requests requests) {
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
    Map<String, TopicDescription> topics =
        requests.each(
            Fact.TOPICS,
            new TreeSet<>(names.get()),
            asked ->
                admin
                        .describeTopics(asked, requests.timed(new DescribeTopicsOptions()))
                        .topicNameValues()
                    ::get);
    if (names.get().isEmpty()) {
      requests.gaps.mayBeHidden(Fact.TOPICS, "No topic is visible");
    } else if (topics.size() < names.get().size()
        && (topics.isEmpty() || requests.lastFailure() instanceof TimeoutException)) {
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

  /**
   * False only if the internal topics are visible, and show that no producer has used transactions.
   */
  boolean mayHaveTransactions() {
    return topics.contains("__transaction_state") || !topics.contains("__consumer_offsets");
  }
}
