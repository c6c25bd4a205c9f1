package io.meshspan.query.consumers;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.TopicLoad;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;

/**
 * The clusters that have spans of the family {@code consumer_group} in a time range.
 *
 * @param readFrom present if the range has more reports than a query reads
 * @param clusters one for each mesh, sorted
 * @param isPartial whether there were too many clusters, groups, partitions or members, so that
 *     some are missing
 */
public record Consumers(
    @Json.UnixNano Optional<Long> readFrom, List<ClusterGroups> clusters, boolean isPartial) {
  /**
   * One cluster at the time of its newest report. The counts include what is not listed.
   *
   * @param topics the busiest first
   * @param groups in the order of {@link GroupOrder#FURTHEST_BEHIND}
   * @param detail of the group that was asked for, if this cluster has it
   */
  public record ClusterGroups(
      MeshId mesh,
      @Json.UnixNano long lastReport,
      int topicCount,
      int groupCount,
      List<TopicLoad> topics,
      List<GroupHistory> groups,
      @JsonProperty("group") Optional<GroupDetail> detail) {
    @JsonProperty
    @Json.UnixNano
    long staleAt() {
      return Freshness.CONSUMER_GROUP.staleAt(lastReport);
    }
  }

  /**
   * A group at its last report, which is in {@code trace}.
   *
   * @param history empty if its lag was never known
   */
  public record GroupHistory(
      @JsonUnwrapped GroupLag lag, TraceId trace, @JsonUnwrapped LagHistory history) {
    @JsonProperty
    public boolean isInactive() {
      return GroupOrder.isInactive(lag);
    }

    @JsonProperty
    public int partitionCount() {
      return lag.partitions().size();
    }

    @JsonUnwrapped
    Optional<LagHistory.Amount> amount() {
      return Optional.of(new LagHistory.Amount(lag.nanos(), lag.records()))
          .filter(any -> lag.isKnown());
    }
  }

  /**
   * Reads the newest reports of a range.
   *
   * @param group the only group to read, with its details; "" for all
   * @param filter a part of the name of a group or of its topic; with a group, of a partition or
   *     its member; "" for all
   * @param limit of the groups of a cluster, and of the partitions of a group
   */
  public static Consumers of(
      QueryService queries, TimeRange range, String group, String filter, int limit) {
    return ConsumerScan.run(queries, range, group, new NameFilter(filter), limit);
  }
}
