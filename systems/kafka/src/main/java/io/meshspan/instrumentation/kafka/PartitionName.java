package io.meshspan.instrumentation.kafka;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A topic and the number of one of its partitions. */
record PartitionName(String topic, int number) implements Comparable<PartitionName> {
  private static final int MAX_LISTED = 16;

  /** The name of a log's directory. It has a suffix while the log is moved or deleted. */
  private static final Pattern DIRECTORY =
      Pattern.compile("(.+)-(\\d{1,9})(\\.[0-9a-f]{32}-(future|delete|stray))?");

  /** Parses the name of a log's directory. */
  static Optional<PartitionName> ofDirectory(String directory) {
    Matcher parts = DIRECTORY.matcher(directory);
    return parts.matches()
        ? Optional.of(new PartitionName(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** The first few names, for a span. */
  static List<String> firstNames(Collection<PartitionName> names) {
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
