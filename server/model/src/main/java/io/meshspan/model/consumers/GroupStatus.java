package io.meshspan.model.consumers;

import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_IDLE_TIME;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBERS_HOSTS;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBERS_NAMES;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBER_COUNT;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_AGES;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_COMMITTED;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_IDLE_TIMES;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_MIN_AGES;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OWNERS;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_PARTITIONS;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_PARTITION_COUNT;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_PROTOCOL;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_STATE;
import static io.meshspan.model.names.AttributeNames.MESSAGING_CONSUMER_GROUP_NAME;

import io.meshspan.model.names.EnumValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@code consumer_group.status}: a coordinator's report of a group, or a part of it.
 *
 * @param memberCount -1 if it has an unknown number of members
 * @param partitionCount the number of partitions in all parts
 * @param idleNanos the time since the last commit; -1 if unknown
 */
public record GroupStatus(
    long at,
    String coordinator,
    String group,
    String state,
    String protocol,
    long memberCount,
    long partitionCount,
    long idleNanos,
    List<GroupMember> members,
    List<Position> positions) {

  /**
   * The group's place in one partition.
   *
   * @param committed -1 before the first commit
   * @param idleSeconds the time since the last commit for this partition; -1 if unknown
   * @param ageSeconds of the oldest unread record, by its timestamp; -1 if unknown
   * @param minAgeSeconds a lower bound of that; -1 if unknown, and 0 if no record may be waiting
   */
  public record Position(
      String partition,
      long committed,
      Optional<GroupMember> owner,
      long idleSeconds,
      long ageSeconds,
      long minAgeSeconds) {}

  /** Reads a span that started at {@code at}. */
  public static GroupStatus read(long at, String coordinator, SpanFields span) {
    List<String> partitions = span.texts(CONSUMER_GROUP_PARTITIONS);
    long partitionCount = span.number(CONSUMER_GROUP_PARTITION_COUNT);
    List<GroupMember> members = membersOf(span, partitionCount <= partitions.size());
    long[] idle = span.numbers(CONSUMER_GROUP_OFFSETS_IDLE_TIMES, partitions.size());
    long[] committed = span.numbers(CONSUMER_GROUP_OFFSETS_COMMITTED, partitions.size());
    long[] ages = span.numbers(CONSUMER_GROUP_OFFSETS_AGES, partitions.size());
    long[] minAges = span.numbers(CONSUMER_GROUP_OFFSETS_MIN_AGES, partitions.size());
    long[] owners = span.numbers(CONSUMER_GROUP_OWNERS, partitions.size());
    List<Position> positions = new ArrayList<>(partitions.size());
    for (int i = 0; i < partitions.size(); i++) {
      boolean isOwned = owners[i] >= 0 && owners[i] < members.size();
      positions.add(
          new Position(
              partitions.get(i),
              committed[i],
              isOwned ? Optional.of(members.get((int) owners[i])) : Optional.empty(),
              idle[i],
              ages[i],
              minAges[i]));
    }
    return new GroupStatus(
        at,
        coordinator,
        span.text(MESSAGING_CONSUMER_GROUP_NAME),
        span.text(CONSUMER_GROUP_STATE),
        span.text(CONSUMER_GROUP_PROTOCOL),
        memberCountOf(span, members.size()),
        partitionCount,
        span.nanos(CONSUMER_GROUP_IDLE_TIME),
        members,
        positions);
  }

  private static long memberCountOf(SpanFields span, int listed) {
    long count = span.number(CONSUMER_GROUP_MEMBER_COUNT);
    String state = span.text(CONSUMER_GROUP_STATE);
    boolean hasMembers =
        state.equals(EnumValues.CONSUMER_GROUP_STATE_STABLE)
            || state.equals(EnumValues.CONSUMER_GROUP_STATE_REBALANCING);
    return count < 0 && listed == 0 && hasMembers ? -1 : Math.max(listed, count);
  }

  /**
   * Members with one name and host cannot be matched across the parts of a report, and then count
   * as one.
   */
  private static List<GroupMember> membersOf(SpanFields span, boolean isWhole) {
    List<String> hosts = span.texts(CONSUMER_GROUP_MEMBERS_HOSTS);
    List<GroupMember> members = new ArrayList<>();
    Map<GroupMember, Integer> counts = new HashMap<>();
    for (String name : span.texts(CONSUMER_GROUP_MEMBERS_NAMES)) {
      GroupMember member =
          new GroupMember(name, members.size() < hosts.size() ? hosts.get(members.size()) : "");
      int number = counts.merge(member, 1, Integer::sum);
      members.add(isWhole && number > 1 ? new GroupMember(name, member.host(), number) : member);
    }
    return members;
  }
}
