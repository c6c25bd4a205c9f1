package io.meshspan.query.statistics;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Arrivals;
import io.meshspan.store.model.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Counters of a backend since its start.
 *
 * @param spansRefused by reason
 * @param disk present only with a data directory
 * @param limitBytes the size limit on disk or in memory; ClickHouse has none
 * @param logRecords by outcome
 * @param arrivals by service
 */
public record BackendStatistics(
    String version,
    @JsonProperty("startedUnixNano") long startedEpochNanos,
    @JsonIgnore int otlpGrpcPort,
    @JsonIgnore int otlpHttpPort,
    long spansReceived,
    Map<String, Long> spansRefused,
    Optional<DiskStatistics> disk,
    Optional<ClickHouseStatistics> clickHouse,
    @JsonIgnore long limitBytes,
    @JsonIgnore Optional<Duration> retention,
    List<Intake> protocols,
    List<QueryTime> queries,
    @JsonIgnore List<Exporter> exporters,
    Map<String, Long> logRecords,
    long metricPointsDiscarded,
    List<Arrivals> arrivals) {
  /** The spans and bytes received over a protocol, and the refused messages by reason. */
  public record Intake(
      @JsonProperty("name") String protocol,
      @JsonProperty("spanCount") long spans,
      long bytes,
      Map<String, Long> messagesRefused) {
    public Intake {
      messagesRefused = new TreeMap<>(messagesRefused);
      messagesRefused.values().removeIf(count -> count == 0);
    }
  }

  /** The queries of a route with one outcome. */
  public record QueryTime(String path, String outcome, long count, long meanNanos) {}

  /** The last report of an exporter: its pending spans, and its lost spans by reason. */
  public record Exporter(
      @JsonIgnore Resource sender,
      @JsonProperty("reportedUnixNano") long atEpochNanos,
      @JsonProperty("spansPending") long pending,
      @JsonProperty("spansLost") Map<String, Long> lost) {}

  public BackendStatistics {
    spansRefused = new TreeMap<>(spansRefused);
    requireNonNull(disk, "disk");
  }
}
