package io.meshspan.model.consumers;

import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_END;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_READABLE;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_STABLE;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_START;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_PARTITIONS;

import java.util.ArrayList;
import java.util.List;

/**
 * One partition of a {@code consumer_group.log_status}.
 *
 * @param stable where the oldest open transaction begins, or else the end
 * @param readable from where it holds only transaction markers and aborted records, or else the end
 */
public record LogStatus(
    long at, String leader, String partition, long start, long stable, long readable, long end) {

  /** Reads a span that started at {@code at}. */
  public static List<LogStatus> read(long at, String leader, SpanFields span) {
    List<String> partitions = span.texts(CONSUMER_GROUP_PARTITIONS);
    long[] start = span.numbers(CONSUMER_GROUP_OFFSETS_START, partitions.size());
    long[] stable = span.numbers(CONSUMER_GROUP_OFFSETS_STABLE, partitions.size());
    long[] readable = span.numbers(CONSUMER_GROUP_OFFSETS_READABLE, partitions.size());
    long[] end = span.numbers(CONSUMER_GROUP_OFFSETS_END, partitions.size());
    List<LogStatus> logs = new ArrayList<>(partitions.size());
    for (int i = 0; i < partitions.size(); i++) {
      if (end[i] >= 0) {
        logs.add(
            new LogStatus(
                at,
                leader,
                partitions.get(i),
                Math.max(0, start[i]),
                stable[i] < 0 ? end[i] : stable[i],
                readable[i] < 0 ? end[i] : Math.min(readable[i], end[i]),
                end[i]));
      }
    }
    return logs;
  }

  LogStatus withReadable(long offset) {
    return new LogStatus(at, leader, partition, start, stable, offset, end);
  }

  /** Returns {@code orders} for {@code orders-4}. */
  public static String topicOf(String partition) {
    int hyphen = partition.lastIndexOf('-');
    return hyphen > 0 ? partition.substring(0, hyphen) : partition;
  }
}
