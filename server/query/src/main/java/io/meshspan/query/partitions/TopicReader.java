package io.meshspan.query.partitions;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.consumers.GroupOrder;
import java.util.Comparator;

/**
 * A consumer group, with its lag in one topic.
 *
 * @param lagNanos how long the oldest unread record has waited; -1 if unknown
 * @param lagRecords -1 if unknown
 */
public record TopicReader(
    String name,
    @Json.UnixNano long lastReport,
    String state,
    boolean isInactive,
    @Json.OmitUnknown long memberCount,
    @Json.OmitUnknown @Json.Seconds @JsonProperty("lagSeconds") long lagNanos,
    @Json.OmitUnknown long lagRecords,
    boolean isLagEstimated,
    boolean isLagLowerBound) {
  static final Comparator<TopicReader> FURTHEST_BEHIND =
      Comparator.comparing(TopicReader::isInactive)
          .thenComparingLong(reader -> -reader.lagNanos())
          .thenComparingLong(reader -> -reader.lagRecords())
          .thenComparing(TopicReader::name);

  @JsonProperty
  @Json.UnixNano
  long staleAt() {
    return Freshness.CONSUMER_GROUP.staleAt(lastReport);
  }

  /** Takes a group with only the partitions of the topic. */
  static TopicReader of(GroupLag group) {
    return new TopicReader(
        group.name(),
        group.at(),
        group.state(),
        GroupOrder.isInactive(group),
        group.memberCount(),
        group.isKnown() ? group.nanos() : SpanFields.ABSENT,
        group.isKnown() ? group.records() : SpanFields.ABSENT,
        group.isEstimate(),
        group.isLowerBound());
  }
}
