package io.meshspan.model.consumers;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A group at the time of one report.
 *
 * @param state a value of {@code consumer_group.state}
 * @param memberCount -1 if it has an unknown number of members
 * @param idleNanos the time since the last commit; -1 if unknown
 * @param partitions without those of topics that the group has stopped subscribing to
 */
public record GroupLag(
    @JsonProperty("lastReportUnixNano") long at,
    String name,
    String coordinator,
    String state,
    @Json.OmitUnknown String protocol,
    @Json.OmitUnknown long memberCount,
    @Json.OmitUnknown @Json.Seconds @JsonProperty("idleSeconds") long idleNanos,
    @JsonIgnore List<GroupMember> members,
    @JsonIgnore List<PartitionLag> partitions) {
  /** Whether the lag of any partition is known. */
  public boolean isKnown() {
    for (PartitionLag each : partitions) {
      if (each.isKnown()) {
        return true;
      }
    }
    return false;
  }

  @JsonProperty
  @Json.UnixNano
  long staleAt() {
    return Freshness.CONSUMER_GROUP.staleAt(at);
  }

  public boolean hasMembers() {
    return memberCount != 0;
  }

  /** The sum over the partitions. */
  public long records() {
    long sum = 0;
    for (PartitionLag each : partitions) {
      sum += each.records();
    }
    return sum;
  }

  /** The longest wait of any partition. */
  public long nanos() {
    long longest = 0;
    for (PartitionLag each : partitions) {
      longest = Math.max(longest, each.nanos());
    }
    return longest;
  }

  /** Whether {@link #nanos} is an estimate. */
  @JsonProperty("lagEstimated")
  public boolean isEstimate() {
    return isLowerBound() || furthestBehind().map(PartitionLag::isEstimate).orElse(false);
  }

  /** Whether the group may be further behind than {@link #nanos}. */
  @JsonProperty("lagLowerBound")
  public boolean isLowerBound() {
    return partitions.stream().anyMatch(PartitionLag::isLowerBound);
  }

  @JsonProperty
  public List<String> topics() {
    return partitions.stream().map(PartitionLag::topic).distinct().sorted().toList();
  }

  private Optional<PartitionLag> furthestBehind() {
    return partitions.stream().max(Comparator.comparingLong(PartitionLag::nanos));
  }
}
