package io.meshspan.instrumentation.kafka;

import io.meshspan.instrumentation.common.hooks.Accessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The kinds of group that commit offsets. Each has its own classes in Kafka. */
enum GroupProtocol {
  CLASSIC("classic", GroupAccessors.CLASSIC_MEMBERS),
  CONSUMER("consumer", GroupAccessors.CONSUMER_MEMBERS),
  /** Its members hold tasks, not partitions, so they are only counted. */
  STREAMS("streams", GroupAccessors.STREAMS_MEMBERS),
  OLD_CLASSIC("classic", GroupAccessors.OLD_MEMBERS);

  private static final List<GroupProtocol> ALL = List.of(values());

  private final String text;

  @SuppressWarnings("ImmutableEnumChecker") // it only links its call site
  private final Accessor members;

  GroupProtocol(String text, Accessor members) {
    this.text = text;
    this.members = members;
  }

  /**
   * Empty for share groups, and for groups that only elect a leader, as those of Kafka Connect's
   * workers.
   */
  static Optional<GroupProtocol> of(Object group) {
    for (GroupProtocol each : ALL) {
      if (each.members.appliesTo(group)) {
        return each.consumes(group) ? Optional.of(each) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private boolean consumes(Object group) {
    Object type =
        switch (this) {
          case CLASSIC -> ((Optional<?>) GroupAccessors.CLASSIC_TYPE.get(group)).orElse(null);
          case OLD_CLASSIC -> KafkaAccessors.valueOf(GroupAccessors.OLD_TYPE.get(group));
          case CONSUMER, STREAMS -> null;
        };
    return type == null || type.equals("") || type.equals("consumer");
  }

  String text() {
    return text;
  }

  String idOf(Object group) {
    return (String)
        (this == OLD_CLASSIC ? GroupAccessors.OLD_GROUP_ID : GroupAccessors.GROUP_ID).get(group);
  }

  boolean isStable(Object group) {
    return (this == OLD_CLASSIC ? GroupAccessors.OLD_STATE : GroupAccessors.GROUP_STATE)
        .get(group)
        .toString()
        .equals("Stable");
  }

  /**
   * The topics in a streams group's topology. In other groups, the assignments show which topics
   * were dropped.
   */
  Optional<Collection<?>> topicsOf(Object group) {
    return this == STREAMS
        ? ((Optional<?>) GroupAccessors.STREAMS_TOPOLOGY.get(group))
            .map(topology -> (Collection<?>) GroupAccessors.TOPOLOGY_TOPICS.get(topology))
        : Optional.empty();
  }

  /** The members by their IDs. */
  Map<?, ?> membersOf(Object group) {
    return KafkaAccessors.mapOf(members.get(group));
  }

  /** Not for {@link #STREAMS}. */
  MemberName nameOf(Object member) {
    return switch (this) {
      case CLASSIC ->
          MemberName.of(
              GroupAccessors.CLASSIC_ID.get(member),
              GroupAccessors.CLASSIC_CLIENT.get(member),
              GroupAccessors.CLASSIC_HOST.get(member));
      case OLD_CLASSIC ->
          MemberName.of(
              GroupAccessors.OLD_ID.get(member),
              GroupAccessors.OLD_CLIENT.get(member),
              GroupAccessors.OLD_HOST.get(member));
      default ->
          MemberName.of(
              GroupAccessors.CONSUMER_ID.get(member),
              GroupAccessors.CONSUMER_CLIENT.get(member),
              GroupAccessors.CONSUMER_HOST.get(member));
    };
  }

  /**
   * Clients send their maximum poll interval as the timeout of a rebalance. Not for {@link
   * #STREAMS}.
   */
  long maxPollMillisOf(Object member) {
    return switch (this) {
      case CLASSIC -> GroupAccessors.CLASSIC_TIMEOUT.getLong(member);
      case OLD_CLASSIC -> GroupAccessors.OLD_TIMEOUT.getLong(member);
      default -> GroupAccessors.CONSUMER_TIMEOUT.getLong(member);
    };
  }

  /** Not for {@link #STREAMS}. */
  List<PartitionName> partitionsOf(Object member, Map<?, ?> topicsById) {
    if (this != CONSUMER) {
      return ClassicAssignment.parse(
          (byte[])
              (this == CLASSIC ? GroupAccessors.CLASSIC_ASSIGNMENT : GroupAccessors.OLD_ASSIGNMENT)
                  .get(member));
    }
    List<PartitionName> partitions = new ArrayList<>();
    ((Map<?, ?>) GroupAccessors.CONSUMER_ASSIGNMENT.get(member))
        .forEach(
            (topicId, numbers) -> {
              Object topic = topicsById.get(topicId);
              if (topic != null) {
                String name = (String) KafkaAccessors.TOPIC_NAME.get(topic);
                // Since Kafka 4.3, each number is the key of an epoch.
                for (Object number :
                    numbers instanceof Map<?, ?> epochs ? epochs.keySet() : (Set<?>) numbers) {
                  partitions.add(new PartitionName(name, (Integer) number));
                }
              }
            });
    return partitions;
  }
}
