package io.meshspan.query.replication;

import java.util.List;

/** Selects the partitions of a topic, or one partition. An empty name selects all. */
record TopicFilter(String name) {
  /** A partition is named by its topic, a hyphen and its ID. */
  static String topicOf(String partition) {
    return partition.substring(0, Math.max(0, partition.lastIndexOf('-')));
  }

  boolean accepts(String partition) {
    return name.isEmpty() || name.equals(partition) || name.equals(topicOf(partition));
  }

  /** Counts the selected partitions of a change. A large change names only some of them. */
  long countOf(long partitions, List<String> names) {
    return name.isEmpty() ? partitions : names.stream().filter(this::accepts).count();
  }
}
