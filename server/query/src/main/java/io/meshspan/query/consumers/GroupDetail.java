package io.meshspan.query.consumers;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.GroupMember;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.PartitionLag;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;

/**
 * The partitions, members and rebalances of one group.
 *
 * @param partitions those of its last report that match the filter, the furthest behind first
 * @param partitionCount including those beyond the limit
 * @param states oldest first
 * @param members those that any report lists, the current ones first
 * @param changes the newest of {@code changeCount}, oldest first
 */
public record GroupDetail(
    List<PartitionHistory> partitions,
    int partitionCount,
    List<StatePeriod> states,
    List<MemberHistory> members,
    List<TracedChange> changes,
    long changeCount) {
  /** A partition at the group's last report, and before. */
  public record PartitionHistory(
      @JsonUnwrapped PartitionLag lag, @JsonUnwrapped LagHistory history) {
    @JsonProperty
    Optional<String> leader() {
      return lag.log().map(LogStatus::leader);
    }

    @JsonProperty
    Optional<Long> endOffset() {
      return lag.log().map(any -> lag.end());
    }

    @JsonUnwrapped
    Optional<LagHistory.Amount> amount() {
      return Optional.of(new LagHistory.Amount(lag.nanos(), lag.records()))
          .filter(any -> lag.isKnown());
    }
  }

  /** A time in which consecutive reports agreed. The first of them is in {@code trace}. */
  public record StatePeriod(
      String state, @Json.UnixNano long from, @Json.UnixNano long to, TraceId trace) {}

  /**
   * A member, and when it was in the group.
   *
   * @param isCurrent whether the last report lists it
   * @param partitions how many it holds in that report
   * @param periods with the state {@code assigned} while it held partitions, else {@code
   *     unassigned}
   */
  public record MemberHistory(
      @JsonUnwrapped GroupMember member,
      boolean isCurrent,
      @JsonProperty("partitionCount") long partitions,
      List<StatePeriod> periods) {}

  /** A change of a member, which makes the group rebalance. */
  public record TracedChange(
      @Json.UnixNano long at, String change, @JsonUnwrapped GroupMember member, TraceId trace) {}
}
