package io.meshspan.instrumentation.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A group in the memory of this broker's coordinator.
 *
 * @param offsetsByGroup the offsets of the group's shard; empty in the old coordinator, whose
 *     groups hold their own
 */
record CoordinatedGroup(Object group, Map<?, ?> offsetsByGroup) {
  /** Lists the groups of either coordinator, except those that are still being loaded. */
  static List<CoordinatedGroup> listOf(Object coordinator) {
    List<CoordinatedGroup> groups = new ArrayList<>();
    if (GroupAccessors.ADAPTED.appliesTo(coordinator)) {
      Object manager = GroupAccessors.OLD_MANAGER.get(GroupAccessors.ADAPTED.get(coordinator));
      for (Object group : KafkaAccessors.elementsOf(GroupAccessors.OLD_GROUPS.get(manager))) {
        groups.add(new CoordinatedGroup(group, Map.of()));
      }
      return groups;
    }
    for (Object context :
        ((Map<?, ?>) GroupAccessors.CONTEXTS.get(GroupAccessors.RUNTIME.get(coordinator)))
            .values()) {
      if (((Enum<?>) GroupAccessors.CONTEXT_STATE.get(context)).name().equals("ACTIVE")) {
        Object shard =
            GroupAccessors.CONTENT_SHARD.get(GroupAccessors.CONTEXT_CONTENT.get(context));
        Map<?, ?> offsets =
            (Map<?, ?>)
                GroupAccessors.OFFSETS_BY_GROUP.get(
                    GroupAccessors.OFFSETS.get(GroupAccessors.OFFSET_MANAGER.get(shard)));
        for (Object group :
            ((Map<?, ?>) GroupAccessors.GROUPS.get(GroupAccessors.GROUP_MANAGER.get(shard)))
                .values()) {
          groups.add(new CoordinatedGroup(group, offsets));
        }
      }
    }
    return groups;
  }

  /** Empty unless the group is one of consumers. */
  Optional<GroupSnapshot> read(Map<?, ?> topicsById) {
    return GroupProtocol.of(group)
        .map(
            protocol -> {
              GroupSnapshot snapshot = new GroupSnapshot(protocol, group, topicsById);
              if (protocol == GroupProtocol.OLD_CLASSIC) {
                addOwnOffsets(snapshot);
              } else if (offsetsByGroup.get(protocol.idOf(group)) instanceof Map<?, ?> byTopic) {
                Collection<?> read = protocol.topicsOf(group).orElse(byTopic.keySet());
                byTopic.forEach(
                    (topic, commits) -> {
                      if (read.contains(topic)) {
                        addOffsets(snapshot, (String) topic, (Map<?, ?>) commits);
                      }
                    });
              }
              return snapshot;
            });
  }

  private static void addOffsets(GroupSnapshot snapshot, String topic, Map<?, ?> commits) {
    commits.forEach(
        (number, commit) ->
            snapshot.addCommit(
                new PartitionName(topic, (Integer) number),
                GroupAccessors.OFFSET.getLong(commit),
                GroupAccessors.COMMIT_TIME.getLong(commit)));
  }

  private void addOwnOffsets(GroupSnapshot snapshot) {
    KafkaAccessors.mapOf(GroupAccessors.OLD_OFFSETS.get(group))
        .forEach(
            (partition, stored) -> {
              Object commit = GroupAccessors.OLD_COMMIT.get(stored);
              snapshot.addCommit(
                  GroupAccessors.nameOf(partition),
                  GroupAccessors.OLD_OFFSET.getLong(commit),
                  GroupAccessors.OLD_COMMIT_TIME.getLong(commit));
            });
  }
}
