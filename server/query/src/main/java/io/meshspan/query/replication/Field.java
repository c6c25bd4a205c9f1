package io.meshspan.query.replication;

import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_NAME;
import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_PARTITION_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_BROKER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_BROKER_STATE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_DISK_OPERATION;
import static io.meshspan.model.names.AttributeNames.REPLICATION_FOLLOWER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_FOLLOWER_IN_SYNC;
import static io.meshspan.model.names.AttributeNames.REPLICATION_IN_SYNC_CHANGE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_LEADER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OFFLINE_NAMES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OUTCOME;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OUT_OF_SYNC_BROKERS;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_BELOW_MINIMUM;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_COUNT;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_FOLLOWING;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_LEADING;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_NAMES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_OFFLINE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_STALLED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_UNDER_REPLICATED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_STALLED_BROKERS;
import static io.meshspan.model.names.AttributeNames.REPLICATION_STALLED_NAMES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_STALLED_TIME;
import static io.meshspan.model.names.AttributeNames.REPLICATION_TRIGGER;
import static io.meshspan.model.names.AttributeNames.REPLICATION_UNDER_REPLICATED_NAMES;

import io.meshspan.query.protocols.Cell;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.node.ProcessIdentity;
import java.util.List;
import java.util.stream.Stream;

/** The attributes that a scan reads. A missing or malformed value is "", 0 or an empty list. */
enum Field {
  NODE(ProcessIdentity.NODE_ID),
  TOPIC(MESSAGING_DESTINATION_NAME),
  PARTITION(MESSAGING_DESTINATION_PARTITION_ID),
  TRIGGER(REPLICATION_TRIGGER),
  OUTCOME(REPLICATION_OUTCOME),
  FOLLOWER(REPLICATION_FOLLOWER_ID),
  IS_IN_SYNC(REPLICATION_FOLLOWER_IN_SYNC),
  LEADER(REPLICATION_LEADER_ID),
  CHANGE(REPLICATION_IN_SYNC_CHANGE),
  BROKER(REPLICATION_BROKER_ID),
  STATE(REPLICATION_BROKER_STATE),
  OPERATION(REPLICATION_DISK_OPERATION),
  COUNT(REPLICATION_PARTITIONS_COUNT),
  NAMES(REPLICATION_PARTITIONS_NAMES),
  LEADING(REPLICATION_PARTITIONS_LEADING),
  FOLLOWING(REPLICATION_PARTITIONS_FOLLOWING),
  OFFLINE(REPLICATION_PARTITIONS_OFFLINE),
  BELOW_MINIMUM(REPLICATION_PARTITIONS_BELOW_MINIMUM),
  STALLED(REPLICATION_PARTITIONS_STALLED),
  UNDER_REPLICATED(REPLICATION_PARTITIONS_UNDER_REPLICATED),
  OFFLINE_NAMES(REPLICATION_OFFLINE_NAMES),
  STALLED_NAMES(REPLICATION_STALLED_NAMES),
  UNDER_REPLICATED_NAMES(REPLICATION_UNDER_REPLICATED_NAMES),
  STALLED_TIME(REPLICATION_STALLED_TIME),
  WAITING_FOR(REPLICATION_STALLED_BROKERS),
  OUT_OF_SYNC(REPLICATION_OUT_OF_SYNC_BROKERS);

  /** In the order of the constants. */
  static final List<String> KEYS = Stream.of(values()).map(field -> field.key).toList();

  /** Longer than the name of any topic. */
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
