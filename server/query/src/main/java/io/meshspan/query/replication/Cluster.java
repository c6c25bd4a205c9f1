package io.meshspan.query.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The brokers of one mesh, and their partitions.
 *
 * @param lastReport the time of the newest status, which is "now" for problems and brokers
 * @param problems the worst first
 * @param counts by step, the most partitions that had each problem at one time
 * @param brokers sorted by name
 */
public record Cluster(
    MeshId mesh,
    @Json.UnixNano Optional<Long> lastReport,
    List<Problem> problems,
    @Json.Entries(key = "step") Map<Integer, Map<Problem.Kind, Long>> counts,
    List<Broker> brokers,
    FetchMatrix fetches,
    @JsonUnwrapped Partitions partitions) {
  @JsonProperty
  @Json.UnixNano
  long staleAt() {
    long period = brokers.stream().mapToLong(Broker::watcherPeriod).reduce(0, Math::max);
    return Freshness.CLUSTER.staleAt(lastReport.orElse(0L) + period);
  }
}
