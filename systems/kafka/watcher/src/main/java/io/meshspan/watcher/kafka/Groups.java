package io.meshspan.watcher.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClassicGroupsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;

/** Reads the members and committed offsets of all consumer groups. */
final class Groups {

  private static final int MAX_RESTLESS = 20;

  private final Admin admin;
  private final Requests requests;
  private final Supplier<BrokerSpans> spans;
  private final Logs logs;
  private final Map<String, GroupReadings> groups = new HashMap<>();
  private final WatcherConfig config;
  private final GroupDirectory directory;

  Groups(
      Admin admin,
      Requests requests,
      Logs logs,
      Supplier<BrokerSpans> spans,
      WatcherConfig config) {
    this.config = config;
    this.directory = new GroupDirectory(admin, requests, config.groups());
    this.admin = admin;
    this.requests = requests;
    this.logs = logs;
    this.spans = spans;
  }

  /** Reads the logs after the commits, so that no group seems to be beyond the end. */
  void report(ClusterMetadata cluster) {
    directory.refresh(cluster);
    List<Integer> unreachable = cluster.unreachable();
    // Each call to a silent coordinator would take its whole timeout.
    List<String> names =
        directory.names().stream()
            .filter(
                name ->
                    directory.listingOf(name).isPresent()
                        || !groups.containsKey(name)
                        || !unreachable.contains(groups.get(name).coordinator()))
            .toList();
    Set<String> described = describe(names);
    Map<String, Map<TopicPartition, Long>> offsets = new LinkedHashMap<>();
    Requests.batches(names, Requests.BATCH).forEach(batch -> offsets.putAll(readOffsets(batch)));
    directory.prune(
        name ->
            unreachable.isEmpty()
                && offsets.getOrDefault(name, Map.of()).isEmpty()
                && !hasUnreadOffsets(name));
    groups.keySet().retainAll(directory.names());
    offsets.keySet().retainAll(directory.names());
    BrokerSpans reading = spans.get();
    for (String name : List.copyOf(offsets.keySet())) {
      if (!described.contains(name)) {
        withoutMembers(name, cluster)
            .ifPresentOrElse(each -> reportMembers(each, reading), () -> offsets.remove(name));
      }
    }
    Map<TopicPartition, List<Long>> commits = new HashMap<>();
    offsets
        .values()
        .forEach(
            each ->
                each.forEach(
                    (partition, offset) ->
                        commits.computeIfAbsent(partition, any -> new ArrayList<>()).add(offset)));
    logs.report(cluster, commits, reading);
    logs.searchAges(commits);
    // A task of a streams group has one number for all its topics, even for those with fewer
    // partitions.
    Predicate<TopicPartition> isWatched =
        each ->
            cluster.topics().contains(each.topic())
                ? cluster.partitions().containsKey(each)
                : config.watchesTopic(each.topic());
    offsets.forEach(
        (name, own) ->
            groups
                .get(name)
                .reportStatus(own, isWatched, logs::find, logs.mayHaveMarkers(), reading));
  }

  /**
   * Whether a failure hides a group's offsets. A refusal does not count, since it would never end.
   */
  private boolean hasUnreadOffsets(String name) {
    return requests
        .gaps
        .causeOf(Fact.COMMITS, name)
        .filter(cause -> !(cause instanceof AuthorizationException))
        .isPresent();
  }

  /** What the list says of a group that was not described; empty if that leaves its state open. */
  private Optional<GroupDescription> withoutMembers(String name, ClusterMetadata cluster) {
    boolean isTransient =
        requests
            .gaps
            .causeOf(Fact.MEMBERS, name)
            .filter(RetriableException.class::isInstance)
            .isPresent();
    Optional<GroupListing> listing = directory.listingOf(name);
    Optional<GroupState> state = listing.flatMap(GroupListing::groupState);
    if (state.isEmpty() && !isTransient) {
      state =
          directory.hasVanished(name)
              ? Optional.of(GroupState.EMPTY)
              : listing.map(any -> GroupState.STABLE);
    }
    int coordinator =
        isTransient && groups.containsKey(name)
            ? groups.get(name).coordinator()
            : cluster.presumedCoordinatorOf(name);
    return state.map(
        each -> GroupDescription.withoutMembers(name, coordinator, directory.typeOf(name), each));
  }

  private void reportMembers(GroupDescription group, BrokerSpans reading) {
    groups
        .computeIfAbsent(group.name(), any -> new GroupReadings(group, reading.now()))
        .reportMembers(group, reading);
  }

  /**
   * A member may leave and return between two readings, so groups that change are described more
   * often.
   */
  void reportRestless(long now) {
    describe(
        groups.keySet().stream()
            .filter(name -> directory.names().contains(name) && groups.get(name).isRestless(now))
            .limit(MAX_RESTLESS)
            .toList());
  }

  /** Returns the groups that were described. */
  private Set<String> describe(List<String> names) {
    List<GroupDescription> found = new ArrayList<>();
    for (var byType : names.stream().collect(Collectors.groupingBy(directory::typeOf)).entrySet()) {
      for (List<String> batch : Requests.batches(byType.getValue(), Requests.BATCH)) {
        found.addAll(
            requests.each(Fact.MEMBERS, batch, asked -> send(byType.getKey(), asked)).values());
      }
    }
    BrokerSpans reading = spans.get();
    found.forEach(each -> reportMembers(each, reading));
    return found.stream().map(GroupDescription::name).collect(Collectors.toSet());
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
