package io.meshspan.query.replication;

import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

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
    OptionalLong lastReport,
    List<Problem> problems,
    Map<Integer, Map<Problem.Kind, Long>> counts,
    List<Broker> brokers,
    FetchMatrix fetches,
    Partitions partitions) {}
