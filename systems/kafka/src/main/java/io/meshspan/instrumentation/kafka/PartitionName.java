package io.meshspan.instrumentation.kafka;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A topic and the number of one of its partitions. */
record PartitionName(String topic, int number) implements Comparable<PartitionName> {
  private static final int MAX_LISTED = 16;

  /** A log that is being moved or deleted has a suffix. */
  private static final Pattern FOLDER =
      Pattern.compile("(.+)-(\\d{1,9})(\\.[0-9a-f]{32}-(future|delete|stray))?");

  /** The partition whose log is in a folder. */
  static Optional<PartitionName> ofFolder(String folder) {
    Matcher parts = FOLDER.matcher(folder);
    return parts.matches()
        ? Optional.of(new PartitionName(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** The first few names, for a span. */
  static List<String> listed(Collection<PartitionName> names) {
    return names.stream().sorted().limit(MAX_LISTED).map(PartitionName::toString).toList();
  }

  String id() {
    return Integer.toString(number);
  }

  @Override
  public int compareTo(PartitionName other) {
    return topic.equals(other.topic)
        ? Integer.compare(number, other.number)
        : topic.compareTo(other.topic);
  }

  @Override
  public String toString() {
    return topic + "-" + number;
  }
}
