package io.meshspan.query.replication;

import io.meshspan.model.consumers.LogStatus;
import java.util.List;

/** Selects the partitions of a topic, or one partition. An empty name selects all. */
record TopicFilter(String name) {
  boolean accepts(String partition) {
    return name.isEmpty() || name.equals(partition) || name.equals(LogStatus.topicOf(partition));
  }

  /** Counts the selected partitions of a change. A large change names only some of them. */
  long countOf(long partitions, List<String> names) {
    return name.isEmpty() ? partitions : names.stream().filter(this::accepts).count();
  }
}
