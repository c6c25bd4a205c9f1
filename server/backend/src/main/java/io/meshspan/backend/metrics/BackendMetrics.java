package io.meshspan.backend.metrics;

import com.linecorp.armeria.server.logging.AccessLogWriter;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.backend.changes.Suggestions;
import io.meshspan.backend.receive.Protocol;
import io.meshspan.backend.receive.ingest.ProtocolCounts;
import io.meshspan.backend.task.TaskHealth;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.query.statistics.BackendStatistics;
import io.meshspan.query.statistics.DiskStatistics;
import io.meshspan.store.SpanStore;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The metrics of a backend: its spans, queries, receivers, store and JVM. Thread-safe. */
public final class BackendMetrics {
  /** Each series takes about forty lines in a scrape. */
  private static final int MAX_SERIES = 2_000;

  /** Tempo's default. */
  private static final long PAIRING_TIMEOUT_MILLIS = 10_000;

  /** An unpaired span takes about 200 bytes. */
  private static final int MAX_UNPAIRED = 50_000;

  private final SpanStore store;
  private final Clock clock;
  private final SpanMetrics spans = new SpanMetrics(MAX_SERIES);
  private final ServiceGraphEdges edges = new ServiceGraphEdges(MAX_SERIES);
  private final ServiceGraphPairing graph =
      new ServiceGraphPairing(edges, PAIRING_TIMEOUT_MILLIS, MAX_UNPAIRED);
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final Callbacks metrics = new Callbacks(registry);
  private final Histogram queries;

  /**
   * @param disk only with a data directory
   * @param problem the store's current problem, if any
   */
  public BackendMetrics(
      SpanStore store,
      StoreLimitMetrics limits,
      Supplier<Optional<DiskStatistics>> disk,
      Supplier<Optional<String>> problem,
      Clock clock) {
    this.store = store;
    this.clock = clock;
    this.queries =
        Histogram.builder()
            .name("meshspan_query_duration_seconds")
            .help("Time until the last byte of a response was sent.")
            .labelNames("port", "path", "outcome")
            .classicOnly()
            .classicUpperBounds(0.001, 0.005, 0.025, 0.1, 0.25, 0.5, 1, 2.5, 10, 30)
            .withoutExemplars()
            .register(registry);
    new StoreMetrics(metrics).register(store, limits, disk, problem);
    registerOverflows();
    registerProcess();
  }

  private void registerOverflows() {
    counter(
        "meshspan_span_metrics_overflowed_spans",
        "Spans in the overflow series, which starts after " + MAX_SERIES + " series.",
        spans::overflowed);
    counter(
        "meshspan_service_graph_overflowed_requests",
        "Requests in the overflow series, which starts after " + MAX_SERIES + " series.",
        edges::overflowed);
    counter(
        "meshspan_service_graph_unpaired_spans",
        "Client and server spans without the span of the other side.",
        graph::unpaired);
    counter(
        "meshspan_service_graph_left_out_spans",
        "Client and server spans that were not paired: too many waited for the other side.",
        graph::dropped);
  }

  private void counter(String name, String help, LongSupplier value) {
    metrics.counter(name, help, List.of(), series -> series.set(value.getAsLong()));
  }

  // Without JvmMemoryPoolAllocationMetrics, whose listeners would outlive the backend.
  private void registerProcess() {
    JvmMemoryMetrics.builder().register(registry);
    JvmBufferPoolMetrics.builder().register(registry);
    JvmGarbageCollectorMetrics.builder().register(registry);
    JvmThreadsMetrics.builder().register(registry);
    JvmRuntimeInfoMetric.builder().register(registry);
    ProcessMetrics.builder().register(registry);
  }

  /** Adds the metrics of receivers. Call it once. */
  public void addReceivers(Supplier<Map<Protocol, ProtocolCounts>> counts) {
    new ReceiverMetrics(counts, metrics).register();
  }

  /** Adds the counts of log records by outcome. Call it once. */
  public void addLogRecords(Supplier<Map<String, Long>> counts) {
    metrics.counter(
        "meshspan_receiver_log_records",
        "Received log records, including repeated ones.",
        List.of("outcome"),
        series -> counts.get().forEach((outcome, count) -> series.set(count, outcome)));
  }

  /** Adds the metrics of the diagnosis. Call it once. */
  public void addDiagnosis(
      FindingSource diagnosis, Silences silences, Supplier<List<DeliveryCounts>> deliveries) {
    new DiagnosisMetrics(diagnosis, silences, deliveries, metrics, clock).register();
  }

  /** Adds the metrics of consumer groups. Call it once. */
  public void addConsumerGroups(Supplier<Map<MeshId, List<GroupLag>>> groups) {
    registry.register(new ConsumerMetrics(groups));
  }

  /** Adds the metrics of the language model. Call it once. */
  public void addSuggestions(Suggestions suggestions) {
    metrics.counter(
        "meshspan_model_requests",
        "Requests to the language model: answered, unknown, dropped or failed.",
        List.of("outcome"),
        series ->
            Stream.of(Suggestions.Outcome.values())
                .forEach(
                    it -> series.set(suggestions.count(it), it.name().toLowerCase(Locale.ROOT))));
    metrics.counter(
        "meshspan_model_tokens",
        "Tokens of the language model, as its server has counted them: input or output.",
        List.of("type"),
        series -> {
          series.set(suggestions.inputTokens(), "input");
          series.set(suggestions.outputTokens(), "output");
        });
  }

  /** Adds the metrics of background tasks. Call it once. */
  public void addTasks(Supplier<List<TaskHealth>> tasks) {
    metrics.gauge(
        "meshspan_task_healthy",
        "0 if a background task has failed in the last minute, else 1.",
        List.of("task"),
        series -> tasks.get().forEach(each -> series.set(each.isHealthy() ? 1 : 0, each.name())));
    metrics.counter(
        "meshspan_task_failures",
        "Errors in a background task, such as the loop of the diagnosis.",
        List.of("task"),
        series -> tasks.get().forEach(each -> series.set(each.failures(), each.name())));
  }

  /** Knows the routes of all received spans. */
  public OperationNames operationNames() {
    return spans.operations;
  }

  /** Counts stored spans. */
  public void record(List<Span> batch) {
    spans.record(batch, clock.millis());
  }

  /** Pairs client and server spans. Only a backend that reads all spans can do that. */
  public void recordCalls(List<Span> batch) {
    graph.record(batch, clock.millis());
  }

  /** Measures the queries of a port, which has this name in the metrics. */
  public AccessLogWriter queryLatency(String port) {
    return new QueryLatency(queries, port);
  }

  /** The queries since the start, by route and outcome. */
  public List<BackendStatistics.QueryTime> queryTimes() {
    return queries.collect().getDataPoints().stream()
        .filter(each -> each.getCount() > 0)
        .map(
            each ->
                new BackendStatistics.QueryTime(
                    each.getLabels().get("path"),
                    each.getLabels().get("outcome"),
                    each.getCount(),
                    (long) (each.getSum() * 1e9 / (double) each.getCount())))
        .toList();
  }

  public MetricSnapshots snapshots() {
    graph.expire(clock.millis());
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    registry.scrape().forEach(all::metricSnapshot);
    // A remote store would be queried once for each of thousands of exemplars.
    Predicate<TraceId> isStored = store.isRemote() ? id -> true : store::contains;
    spans.snapshots(isStored).forEach(all::metricSnapshot);
    edges.snapshots(isStored).forEach(all::metricSnapshot);
    return all.build();
  }
}
