package io.meshspan.watcher.kafka;

import io.meshspan.api.consumergroup.GroupState;
import io.meshspan.instrumentation.common.server.ClientNames;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * A group of any protocol, as its coordinator describes it.
 *
 * @param epoch increases with each change of the members; 0 in the classic protocol
 * @param members by their IDs. A static member keeps its ID when it restarts, since that is no
 *     rebalance.
 */
record GroupDescription(
    String name,
    int coordinator,
    String protocol,
    boolean isStable,
    int epoch,
    Map<String, Member> members) {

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

  /** Its members hold tasks, not partitions. */
  static GroupDescription of(StreamsGroupDescription group) {
    Map<String, Member> members = new TreeMap<>();
    group
        .members()
        .forEach(
            each ->
                members.put(
                    each.instanceId().orElse(each.memberId()),
                    new Member(each.clientId(), each.clientHost(), Set.of())));
    return new GroupDescription(
        group.groupId(),
        group.coordinator().id(),
        "streams",
        group.groupState() == org.apache.kafka.common.GroupState.STABLE,
        group.groupEpoch(),
        members);
  }

  GroupState state() {
    GroupState withMembers = isStable ? GroupState.STABLE : GroupState.REBALANCING;
    return members.isEmpty() ? GroupState.EMPTY : withMembers;
  }
}
