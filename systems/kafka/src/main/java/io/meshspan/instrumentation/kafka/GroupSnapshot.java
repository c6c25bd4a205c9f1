package io.meshspan.instrumentation.kafka;

import io.meshspan.api.consumergroup.GroupState;
import io.meshspan.api.consumergroup.MemberChangeSpan;
import io.meshspan.api.consumergroup.StatusSpan;
import io.meshspan.api.core.TypedSpan;
import io.meshspan.instrumentation.common.server.ClientNames;
import io.meshspan.instrumentation.common.server.NodeSpans;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A copy of one group's members and offsets, which becomes {@code consumer_group.status}. */
final class GroupSnapshot {
  private static final int MAX_PARTITIONS = 40 * TypedSpan.MAX_LIST_SIZE;

  private static final class Position {
    long committed = -1;
    long committedAtMillis;
    MemberName owner; // null if no member holds the partition
  }

  private final String name;
  private final GroupProtocol protocol;
  private final boolean isStable;
  private final int memberCount;
  private final List<MemberName> idleMembers = new ArrayList<>();
  private final Map<PartitionName, Position> positions = new TreeMap<>();
  private long committedAtMillis;

  GroupSnapshot(GroupProtocol protocol, Object group, Map<?, ?> topicsById) {
    this.name = ClientNames.clean(protocol.idOf(group));
    this.protocol = protocol;
    boolean wasStable = protocol.isStable(group);
    Map<?, ?> members = protocol.membersOf(group);
    this.memberCount = members.size();
    if (protocol != GroupProtocol.STREAMS) {
      members
          .values()
          .forEach(
              each -> addMember(protocol.nameOf(each), protocol.partitionsOf(each, topicsById)));
    }
    this.isStable = wasStable && protocol.isStable(group);
  }

  private void addMember(MemberName member, List<PartitionName> partitions) {
    partitions.forEach(each -> positionOf(each).owner = member);
    if (partitions.isEmpty()) {
      idleMembers.add(member);
    }
  }

  void addCommit(PartitionName partition, long offset, long epochMillis) {
    Position position = positionOf(partition);
    position.committed = offset;
    position.committedAtMillis = epochMillis;
    committedAtMillis = Math.max(committedAtMillis, epochMillis);
  }

  private Position positionOf(PartitionName partition) {
    return positions.size() < MAX_PARTITIONS
        ? positions.computeIfAbsent(partition, any -> new Position())
        : positions.getOrDefault(partition, new Position());
  }

  String name() {
    return name;
  }

  /** Whether it has no members, and has not committed after this time. */
  boolean isUnusedSince(long epochMillis) {
    return memberCount == 0 && committedAtMillis <= epochMillis;
  }

  void addOffsetsTo(MemberChangeSpan span) {
    var first = positions.entrySet().stream().limit(TypedSpan.MAX_LIST_SIZE).toList();
    span.partitions(first.stream().map(each -> each.getKey().toString()).toList())
        .committedOffsets(first.stream().mapToLong(each -> each.getValue().committed).toArray());
  }

  /** Returns the number of spans. */
  int record(NodeSpans spans) {
    List<Map.Entry<PartitionName, Position>> all = new ArrayList<>(positions.entrySet());
    int count = 0;
    for (int from = 0; from == 0 || from < all.size(); from += TypedSpan.MAX_LIST_SIZE) {
      recordPart(spans, all.subList(from, Math.min(all.size(), from + TypedSpan.MAX_LIST_SIZE)));
      count++;
    }
    return count;
  }

  private void recordPart(NodeSpans spans, List<Map.Entry<PartitionName, Position>> part) {
    Map<MemberName, Integer> members = new LinkedHashMap<>();
    List<String> partitions = new ArrayList<>();
    long[] committed = new long[part.size()];
    long[] owners = new long[part.size()];
    long[] idleSeconds = new long[part.size()];
    long nowMillis = spans.wallClock().toEpochMilli();
    for (int i = 0; i < part.size(); i++) {
      Position position = part.get(i).getValue();
      partitions.add(part.get(i).getKey().toString());
      committed[i] = position.committed;
      idleSeconds[i] = Math.max(0, nowMillis - position.committedAtMillis) / 1_000;
      owners[i] =
          position.owner == null
              ? -1
              : members.computeIfAbsent(position.owner, any -> members.size());
    }
    List<MemberName> listed = new ArrayList<>(members.keySet());
    listed.addAll(
        idleMembers.subList(
            0, Math.min(idleMembers.size(), TypedSpan.MAX_LIST_SIZE - listed.size())));
    GroupState withMembers = isStable ? GroupState.STABLE : GroupState.REBALANCING;
    StatusSpan span =
        spans
            .consumerGroup(spans.now())
            .status(name, memberCount == 0 ? GroupState.EMPTY : withMembers);
    span.protocol(protocol.text())
        .memberCount(memberCount)
        .partitionCount(positions.size())
        .partitions(partitions)
        .committedOffsets(committed);
    if (!listed.isEmpty()) {
      List<String> clients = new ArrayList<>();
      List<String> hosts = new ArrayList<>();
      for (MemberName member : listed) {
        clients.add(member.client());
        hosts.add(member.host());
      }
      span.owners(owners).memberNames(clients).memberHosts(hosts);
    }
    if (committedAtMillis > 0) {
      span.idleTime(Math.max(0, nowMillis - committedAtMillis) / 1e3);
    }
    if (memberCount == 0) {
      span.idleTimes(idleSeconds);
    }
    spans.end(span, spans.now());
  }
}
