package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.backend.task.TaskHealth;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.query.QueryService;
import io.meshspan.query.names.ProcessName;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.statistics.BackendStatistics;
import io.meshspan.query.statistics.BackendStatistics.Exporter;
import io.meshspan.store.StoreCounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The response of the route {@code status}. */
record BackendStatus(
    @JsonUnwrapped BackendStatistics statistics,
    PortNumbers ports,
    long spansHeld,
    long tracesHeld,
    long spansDropped,
    long logRecordsHeld,
    long logRecordsDropped,
    @Json.UnixNano Optional<Long> oldest,
    Optional<Long> limitBytes,
    Optional<Long> retentionSeconds,
    List<TaskHealth> tasks,
    List<NamedExporter> exporters) {
  /** A sender that has sent nothing for this long is silent. */
  @JsonProperty
  long maxSilenceNanos() {
    return Freshness.PROCESS.nanos();
  }

  record PortNumbers(int query, int otlpGrpc, int otlpHttp) {}

  record NamedExporter(@JsonUnwrapped ProcessName process, @JsonUnwrapped Exporter report) {}

  static BackendStatus of(
      BackendStatistics statistics, List<TaskHealth> tasks, int queryPort, QueryService queries) {
    StoreCounts store = queries.counts();
    List<Exporter> exporters = statistics.exporters();
    NodeNames names =
        NodeNames.ofProcesses(queries, exporters.stream().map(Exporter::sender).toList());
    return new BackendStatus(
        statistics,
        new PortNumbers(queryPort, statistics.otlpGrpcPort(), statistics.otlpHttpPort()),
        store.spans(),
        store.traces(),
        store.spansDropped(),
        store.records(),
        store.recordsDropped(),
        queries.earliestStart().stream().boxed().findAny(),
        Optional.of(statistics.limitBytes()).filter(any -> statistics.clickHouse().isEmpty()),
        statistics.retention().map(Duration::toSeconds),
        tasks,
        exporters.stream()
            .map(each -> new NamedExporter(names.processName(each.sender()), each))
            .toList());
  }
}
