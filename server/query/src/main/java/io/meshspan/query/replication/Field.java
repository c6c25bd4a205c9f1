package io.meshspan.query.replication;

import io.meshspan.query.protocols.Cell;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.node.ProcessIdentity;
import java.util.List;
import java.util.stream.Stream;

/** The attributes that a scan reads. A missing or malformed value is "", 0 or an empty list. */
enum Field {
  NODE(ProcessIdentity.NODE_ID),
  TOPIC("messaging.destination.name"),
  PARTITION("messaging.destination.partition.id"),
  TRIGGER("replication.trigger"),
  OUTCOME("replication.outcome"),
  FOLLOWER("replication.follower.id"),
  IS_IN_SYNC("replication.follower.in_sync"),
  LEADER("replication.leader.id"),
  CHANGE("replication.in_sync.change"),
  BROKER("replication.broker.id"),
  STATE("replication.broker.state"),
  OPERATION("replication.disk.operation"),
  COUNT("replication.partitions.count"),
  NAMES("replication.partitions.names"),
  LEADING("replication.partitions.leading"),
  FOLLOWING("replication.partitions.following"),
  OFFLINE("replication.partitions.offline"),
  BELOW_MINIMUM("replication.partitions.below_minimum"),
  STALLED("replication.partitions.stalled"),
  UNDER_REPLICATED("replication.partitions.under_replicated"),
  OFFLINE_NAMES("replication.offline.names"),
  STALLED_NAMES("replication.stalled.names"),
  UNDER_REPLICATED_NAMES("replication.under_replicated.names"),
  STALLED_TIME("replication.stalled.time"),
  WAITING_FOR("replication.stalled.brokers"),
  OUT_OF_SYNC("replication.out_of_sync.brokers");

  /** In the order of the constants. */
  static final List<String> KEYS = Stream.of(values()).map(field -> field.key).toList();

  /** Longer than the name of any Kafka topic. */
  private static final int MAX_TEXT = 300;

  private static final int MAX_ITEMS = 128;

  /** Keeps sums, and seconds as nanoseconds, from overflowing. */
  private static final double MAX_NUMBER = 1e9;

  private final String key;

  Field(String key) {
    this.key = key;
  }

  @SuppressWarnings("EnumOrdinal") // the index in KEYS
  private AttributeValue value(SpanCursor span) {
    return span.attribute(ordinal()).orElse(null);
  }

  String text(SpanCursor span) {
    AttributeValue value = value(span);
    return value == null ? "" : cut(value);
  }

  double number(SpanCursor span) {
    AttributeValue value = value(span);
    double number = value == null ? 0 : Cell.number(value);
    return number > 0 ? Math.min(number, MAX_NUMBER) : 0;
  }

  long count(SpanCursor span) {
    return (long) number(span);
  }

  List<String> texts(SpanCursor span) {
    return value(span) instanceof AttributeValue.ArrayValue list
        ? list.values().stream()
            .limit(MAX_ITEMS)
            .map(Field::cut)
            .filter(text -> !text.isEmpty())
            .toList()
        : List.of();
  }

  private static String cut(AttributeValue value) {
    String text = value.text();
    return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text;
  }
}
