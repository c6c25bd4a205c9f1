package io.meshspan.query.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;

/**
 * The worst topics, partitions and commits of a cluster. The counts include those that are not
 * listed. A partition is known only if a span names it.
 *
 * @param topics the highest 99th percentile first
 * @param worst those with a problem first, then by their longest commit
 * @param slowest the longest first
 */
public record Partitions(
    List<Topic> topics,
    int topicCount,
    @JsonProperty("partitions") List<Partition> worst,
    int partitionCount,
    @JsonProperty("slowCommits") List<Commit> slowest,
    long slowCount) {

  /**
   * A topic.
   *
   * @param commits of probes
   * @param slowCommits probes or not
   */
  public record Topic(
      String name,
      @JsonProperty("partitionCount") int partitions,
      Optional<Timing> commits,
      @JsonProperty("slowCount") long slowCommits) {}

  /**
   * A partition.
   *
   * @param leader of its newest commit; "" if it has none
   * @param problem the worst problem for which a current report names it
   * @param longest of its commits, probes or not
   */
  public record Partition(
      String name,
      @Json.OmitUnknown String leader,
      Optional<Problem.Kind> problem,
      Optional<Timing> commits,
      @JsonProperty("slowCount") long slowCommits,
      Optional<Commit> longest) {}

  /**
   * A batch.
   *
   * @param outcome a value of {@code replication.outcome}, or ""
   * @param waitedFor the in-sync follower that took most of its time; "" for none. Set only among
   *     the slowest
   */
  public record Commit(
      String partition,
      String leader,
      @Json.UnixNano long at,
      @JsonProperty("durationNano") long nanos,
      @Json.OmitUnknown String outcome,
      @Json.OmitUnknown String waitedFor,
      TraceId trace) {
    Commit waitingFor(String follower) {
      return new Commit(partition, leader, at, nanos, outcome, follower, trace);
    }
  }
}
