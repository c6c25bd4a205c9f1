package io.meshspan.backend.metrics;

import io.meshspan.backend.metrics.ExemplarHistogram.ExemplarSpan;
import io.meshspan.store.model.TraceId;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Metrics of requests between services, with the names of Tempo's service graphs. */
final class ServiceGraphEdges {
  private static final HistogramFamily SERVER = seconds("server");
  private static final HistogramFamily CLIENT = seconds("client");

  private final BoundedSeries<Edge, Sums> series;

  ServiceGraphEdges(int maxSeries) {
    this.series = new BoundedSeries<>(maxSeries, Sums::new);
  }

  /**
   * A pair of services.
   *
   * @param type {@code messaging_system}, {@code database}, {@code virtual_node} where one side
   *     sends no spans, or ""
   */
  record Edge(String client, String server, String type) {
    Labels labels() {
      Labels both = Labels.of("client", client, "server", server);
      return type.isEmpty() ? both : both.add("connection_type", type);
    }
  }

  private record Sums(ExemplarHistogram server, ExemplarHistogram client, LongAdder failed) {
    Sums() {
      this(
          new ExemplarHistogram(HistogramBounds.GRAPH),
          new ExemplarHistogram(HistogramBounds.GRAPH),
          new LongAdder());
    }
  }

  private static HistogramFamily seconds(String side) {
    return new HistogramFamily(
        new MetricMetadata(
            "traces_service_graph_request_" + side + "_seconds",
            "Duration of requests, measured by the " + side + "."),
        1_000_000_000,
        HistogramBounds.GRAPH,
        HistogramBounds.GRAPH,
        ServiceGraphEdges::exemplar);
  }

  private static Labels exemplar(ExemplarSpan exemplar) {
    return Labels.of("traceID", exemplar.trace().hex());
  }

  void count(Edge edge, RequestSide client, RequestSide server, long receivedMillis) {
    Sums sums = series.get(edge);
    sums.server().record(server.nanos(), server.trace(), server.span(), receivedMillis);
    sums.client().record(client.nanos(), client.trace(), client.span(), receivedMillis);
    if (client.failed() || server.failed()) {
      sums.failed().increment();
    }
  }

  /** Requests in the overflow series. */
  long overflowed() {
    return series.overflow().server().copy().count();
  }

  List<MetricSnapshot> snapshots(Predicate<TraceId> isStored) {
    Table table = new Table(isStored);
    series.forEach((edge, sums) -> table.add(edge.labels(), sums));
    if (overflowed() > 0) {
      table.add(Labels.of("metric_overflow", "true"), series.overflow());
    }
    return table.snapshots();
  }

  private static final class Table {
    private final Predicate<TraceId> isStored;
    private final List<CounterDataPointSnapshot> total = new ArrayList<>();
    private final List<CounterDataPointSnapshot> failed = new ArrayList<>();
    private final List<HistogramDataPointSnapshot> server = new ArrayList<>();
    private final List<HistogramDataPointSnapshot> client = new ArrayList<>();

    Table(Predicate<TraceId> isStored) {
      this.isStored = isStored;
    }

    void add(Labels labels, Sums sums) {
      ExemplarHistogram copy = sums.server().copy();
      total.add(new CounterDataPointSnapshot(copy.count(), labels, null, 0));
      // Also when 0: Prometheus measures increases from the first scraped value.
      failed.add(new CounterDataPointSnapshot(sums.failed().sum(), labels, null, 0));
      server.add(SERVER.series(labels, copy, isStored));
      client.add(CLIENT.series(labels, sums.client().copy(), isStored));
    }

    List<MetricSnapshot> snapshots() {
      return List.of(
          counter("traces_service_graph_request", "Requests between services.", total),
          counter(
              "traces_service_graph_request_failed",
              "Requests that failed on either side.",
              failed),
          SERVER.snapshot(server),
          CLIENT.snapshot(client));
    }

    private static CounterSnapshot counter(
        String name, String help, List<CounterDataPointSnapshot> series) {
      return new CounterSnapshot(new MetricMetadata(name, help), series);
    }
  }
}
