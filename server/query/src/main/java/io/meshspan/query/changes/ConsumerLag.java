package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.query.changes.TypedSpans.Sample;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Derives the lag of consumer groups, since their offsets and those of the logs are in two spans.
 */
final class ConsumerLag {
  /** Like an attribute of a group's status, with the records that are unread in each partition. */
  static final Declarations.Key KEY =
      new Declarations.Key("lag", "lag", "int[]", "{record}", false, "");

  private record Partition(MeshId mesh, String name) {}

  private final Map<Partition, TreeMap<Long, Long>> ends = new HashMap<>();

  /** Adds a {@code consumer_group.log_status}. */
  void addEnds(Sample status) {
    SpanFields log = status.fields();
    List<String> names = log.texts(AttributeNames.CONSUMER_GROUP_PARTITIONS);
    long[] offsets = log.numbers(AttributeNames.CONSUMER_GROUP_OFFSETS_END, names.size());
    for (int i = 0; i < offsets.length; i++) {
      ends.computeIfAbsent(new Partition(status.node().mesh, names.get(i)), any -> new TreeMap<>())
          .put(status.at(), offsets[i]);
    }
  }

  /** Returns a {@code consumer_group.status} with its lag, from the last ends before it. */
  SpanFields withLag(Sample status) {
    SpanFields group = status.fields();
    long at = status.at();
    List<String> names = group.texts(AttributeNames.CONSUMER_GROUP_PARTITIONS);
    long[] committed = group.numbers(AttributeNames.CONSUMER_GROUP_OFFSETS_COMMITTED, names.size());
    List<AttributeValue> lags = new ArrayList<>();
    for (int i = 0; i < committed.length; i++) {
      TreeMap<Long, Long> known = ends.get(new Partition(status.node().mesh, names.get(i)));
      Map.Entry<Long, Long> end = known == null || committed[i] < 0 ? null : known.floorEntry(at);
      lags.add(
          new AttributeValue.LongValue(
              end == null ? 0 : Math.max(0, end.getValue() - committed[i])));
    }
    AttributeValue lag = new AttributeValue.ArrayValue(lags);
    return key -> key.equals(KEY.name()) ? lag : group.get(key);
  }
}
