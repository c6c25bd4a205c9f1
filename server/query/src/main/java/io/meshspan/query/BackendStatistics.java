package io.meshspan.query;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counters of a backend since its start.
 *
 * @param spansRefused by reason
 * @param disk present only with a data directory
 * @param limitBytes the size limit on disk or in memory; ClickHouse has none
 */
public record BackendStatistics(
    String version,
    long startedEpochNanos,
    int otlpGrpcPort,
    int otlpHttpPort,
    long spansReceived,
    Map<String, Long> spansRefused,
    Optional<DiskStatistics> disk,
    Optional<ClickHouseStatistics> clickHouse,
    long limitBytes,
    Optional<Duration> retention,
    List<Intake> protocols,
    List<QueryTime> queries,
    List<Exporter> exporters) {
  /** The spans and bytes received over a protocol, and the refused messages by reason. */
  public record Intake(
      String protocol, long spans, long bytes, Map<String, Long> messagesRefused) {}

  /** The queries of a route with one outcome. */
  public record QueryTime(String path, String outcome, long count, long meanNanos) {}

  /** The last report of an exporter: its pending spans, and its lost spans by reason. */
  public record Exporter(
      Resource sender, long atEpochNanos, long pending, Map<String, Long> lost) {}

  public BackendStatistics {
    spansRefused = Map.copyOf(spansRefused);
    requireNonNull(disk, "disk");
  }
}
