package io.meshspan.watcher.kafka;

import io.meshspan.api.consumergroup.GroupState;
import io.meshspan.instrumentation.common.server.ClientNames;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * A group of any protocol, as its coordinator describes it.
 *
 * @param epoch increases with each change of the members; 0 in the classic protocol
 * @param members by their IDs. A static member keeps its ID when it restarts, since that is no
 *     rebalance.
 * @param hasUnknownMembers whether it has members that could not be described
 */
record GroupDescription(
    String name,
    int coordinator,
    String protocol,
    boolean isStable,
    int epoch,
    Map<String, Member> members,
    boolean hasUnknownMembers) {

  GroupDescription(
      String name,
      int coordinator,
      String protocol,
      boolean isStable,
      int epoch,
      Map<String, Member> members) {
    this(name, coordinator, protocol, isStable, epoch, members, false);
  }

  static GroupDescription withoutMembers(
      String name, int coordinator, GroupType type, org.apache.kafka.common.GroupState state) {
    boolean hasMembers =
        switch (state) {
          case EMPTY, DEAD -> false;
          default -> true;
        };
    return new GroupDescription(
        name,
        coordinator,
        type.name().toLowerCase(Locale.ROOT),
        state == org.apache.kafka.common.GroupState.STABLE,
        0,
        Map.of(),
        hasMembers);
  }

  /** A member's client ID and address, both safe to show, and the partitions that it holds. */
  record Member(String client, String host, Set<TopicPartition> partitions) {
    Member {
      client = ClientNames.clean(client);
      host = ClientNames.clean(host.substring(host.indexOf('/') + 1));
    }
  }

  private static Map<String, Member> membersOf(Collection<MemberDescription> described) {
    Map<String, Member> members = new TreeMap<>();
    for (MemberDescription each : described) {
      members.put(
          each.groupInstanceId().orElse(each.consumerId()),
          new Member(each.clientId(), each.host(), each.assignment().topicPartitions()));
    }
    return members;
  }

  static GroupDescription of(ClassicGroupDescription group) {
    return new GroupDescription(
        group.groupId(),
        group.coordinator().id(),
        "classic",
        group.state() == ClassicGroupState.STABLE,
        0,
        membersOf(group.members()));
  }

  static GroupDescription of(ConsumerGroupDescription group) {
    return new GroupDescription(
        group.groupId(),
        group.coordinator().id(),
        group.type() == GroupType.CONSUMER ? "consumer" : "classic",
        group.groupState() == org.apache.kafka.common.GroupState.STABLE,
        group.groupEpoch().orElse(0),
        membersOf(group.members()));
  }

  static GroupDescription of(StreamsGroupDescription group) {
    Map<String, Member> members = new TreeMap<>();
    group
        .members()
        .forEach(
            each ->
                members.put(
                    each.instanceId().orElse(each.memberId()),
                    new Member(
                        each.clientId(),
                        each.clientHost(),
                        partitionsOf(each.assignment(), group))));
    return new GroupDescription(
        group.groupId(),
        group.coordinator().id(),
        "streams",
        group.groupState() == org.apache.kafka.common.GroupState.STABLE,
        group.groupEpoch(),
        members);
  }

  /** A task reads the partition with its number in each input topic of its subtopology. */
  private static Set<TopicPartition> partitionsOf(
      StreamsGroupMemberAssignment assignment, StreamsGroupDescription group) {
    Set<TopicPartition> partitions = new HashSet<>();
    for (var tasks : assignment.activeTasks()) {
      group.subtopologies().stream()
          .filter(each -> each.subtopologyId().equals(tasks.subtopologyId()))
          .flatMap(
              each ->
                  Stream.concat(
                      each.sourceTopics().stream(),
                      each.repartitionSourceTopics().keySet().stream()))
          .forEach(
              topic ->
                  tasks
                      .partitions()
                      .forEach(number -> partitions.add(new TopicPartition(topic, number))));
    }
    return partitions;
  }

  GroupState state() {
    GroupState withMembers = isStable ? GroupState.STABLE : GroupState.REBALANCING;
    return members.isEmpty() && !hasUnknownMembers ? GroupState.EMPTY : withMembers;
  }
}
