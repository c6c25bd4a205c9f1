package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClassicGroupsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Reads the members and committed offsets of all consumer groups. */
final class Groups {

  private static final int MAX_RESTLESS = 20;
  private static final long FORGOTTEN_AFTER = 120 * SECOND;

  /** Kafka Connect and schema registries also form groups, which read no partitions. */
  private static final Set<String> PROTOCOLS = Set.of("consumer", "streams", "");

  private final Admin admin;
  private final Requests requests;
  private final Supplier<BrokerSpans> spans;
  private final Logs logs;
  private final Map<String, GroupReadings> groups = new HashMap<>();
  private final Map<String, GroupType> types = new TreeMap<>();

  Groups(Admin admin, Requests requests, Logs logs, Supplier<BrokerSpans> spans) {
    this.admin = admin;
    this.requests = requests;
    this.logs = logs;
    this.spans = spans;
  }

  /** Reads the logs after the commits, so that no group seems to be beyond the end. */
  void report(ClusterMetadata cluster) {
    list(cluster);
    Map<String, Map<TopicPartition, Long>> offsets = new LinkedHashMap<>();
    Requests.batches(describe(List.copyOf(types.keySet())), Requests.BATCH)
        .forEach(batch -> offsets.putAll(readOffsets(batch)));
    BrokerSpans reading = spans.get();
    logs.report(cluster, reading);
    Map<TopicPartition, List<Long>> commits = new HashMap<>();
    offsets
        .values()
        .forEach(
            each ->
                each.forEach(
                    (partition, offset) ->
                        commits.computeIfAbsent(partition, any -> new ArrayList<>()).add(offset)));
    logs.searchAges(commits);
    offsets.forEach(
        (name, own) ->
            groups.get(name).reportStatus(own, logs::find, cluster.mayHaveTransactions(), reading));
    groups.values().removeIf(each -> reading.now() - each.describedAt() > FORGOTTEN_AFTER);
  }

  /**
   * A member may leave and return between two readings, so groups that change are described more
   * often.
   */
  void reportRestless(long now) {
    describe(
        groups.keySet().stream()
            .filter(name -> types.containsKey(name) && groups.get(name).isRestless(now))
            .limit(MAX_RESTLESS)
            .toList());
  }

  private void list(ClusterMetadata cluster) {
    requests
        .one(Fact.GROUPS, () -> admin.listGroups(requests.timed(new ListGroupsOptions())).valid())
        .ifPresent(
            listed -> {
              types.clear();
              listed.stream()
                  .filter(each -> PROTOCOLS.contains(each.protocol()))
                  .forEach(
                      each -> types.put(each.groupId(), each.type().orElse(GroupType.CLASSIC)));
              if (listed.isEmpty() && cluster.unreachable().isEmpty()) {
                requests.gaps.mayBeHidden(Fact.GROUPS, "No consumer group is visible");
              }
            });
  }

  /** Returns the groups that were described. */
  private List<String> describe(List<String> names) {
    List<GroupDescription> found = new ArrayList<>();
    for (var byType : names.stream().collect(Collectors.groupingBy(types::get)).entrySet()) {
      for (List<String> batch : Requests.batches(byType.getValue(), Requests.BATCH)) {
        found.addAll(
            requests.each(Fact.MEMBERS, batch, asked -> send(byType.getKey(), asked)).values());
      }
    }
    BrokerSpans reading = spans.get();
    found.forEach(
        each ->
            groups
                .computeIfAbsent(each.name(), any -> new GroupReadings(each, reading.now()))
                .reportMembers(each, reading));
    return found.stream().map(GroupDescription::name).toList();
  }

  /**
   * The call for consumer groups also finds classic ones, but a broker counts an error for each.
   */
  private Function<String, KafkaFuture<GroupDescription>> send(GroupType type, List<String> names) {
    if (type == GroupType.STREAMS) {
      var options = requests.timed(new DescribeStreamsGroupsOptions());
      var results = admin.describeStreamsGroups(names, options).describedGroups();
      return name -> results.get(name).thenApply(GroupDescription::of);
    } else if (type == GroupType.CONSUMER) {
      var options = requests.timed(new DescribeConsumerGroupsOptions());
      var results = admin.describeConsumerGroups(names, options).describedGroups();
      return name -> results.get(name).thenApply(GroupDescription::of);
    }
    var options = requests.timed(new DescribeClassicGroupsOptions());
    var results = admin.describeClassicGroups(names, options).describedGroups();
    return name -> results.get(name).thenApply(GroupDescription::of);
  }

  private Map<String, Map<TopicPartition, Long>> readOffsets(List<String> names) {
    return requests.each(
        Fact.COMMITS,
        names,
        asked -> {
          var result =
              admin.listConsumerGroupOffsets(
                  asked.stream()
                      .collect(
                          Collectors.toMap(
                              name -> name, any -> new ListConsumerGroupOffsetsSpec())),
                  requests.timed(new ListConsumerGroupOffsetsOptions()));
          return name -> result.partitionsToOffsetAndMetadata(name).thenApply(Groups::offsetsOf);
        });
  }

  private static Map<TopicPartition, Long> offsetsOf(
      Map<TopicPartition, OffsetAndMetadata> commits) {
    return commits.entrySet().stream()
        .filter(each -> each.getValue() != null)
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset()));
  }
}
