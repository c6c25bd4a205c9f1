package io.meshspan.backend.metrics;

import io.meshspan.backend.receive.Protocol;
import io.meshspan.backend.receive.ingest.ProtocolCounts;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Metrics of received and rejected spans, by protocol. */
final class ReceiverMetrics {
  private final Supplier<Map<Protocol, ProtocolCounts>> counts;
  private final PrometheusRegistry registry;

  ReceiverMetrics(Supplier<Map<Protocol, ProtocolCounts>> counts, PrometheusRegistry registry) {
    this.counts = counts;
    this.registry = registry;
  }

  void register() {
    add("meshspan_receiver_spans", "Stored spans, including repeated ones.", ProtocolCounts::spans);
    add(
        "meshspan_receiver_messages",
        "Messages that were stored completely or in part.",
        ProtocolCounts::messages);
    add(
        "meshspan_receiver_bytes",
        "Bytes of received messages, before decompression.",
        ProtocolCounts::bytes);
    addByReason(
        "meshspan_receiver_refused_spans",
        "Rejected spans in messages that were stored in part.",
        ProtocolCounts::rejectedSpans);
    addByReason(
        "meshspan_receiver_refused_messages",
        "Messages that were rejected completely.",
        ProtocolCounts::rejectedMessages);
  }

  private void add(String name, String help, ToDoubleFunction<ProtocolCounts> value) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("protocol")
        .callback(
            series ->
                counts
                    .get()
                    .forEach(
                        (protocol, each) ->
                            series.call(value.applyAsDouble(each), protocol.label())))
        .register(registry);
  }

  private void addByReason(
      String name, String help, Function<ProtocolCounts, Map<String, Long>> values) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("protocol", "reason")
        .callback(
            series ->
                counts
                    .get()
                    .forEach(
                        (protocol, each) ->
                            values
                                .apply(each)
                                .forEach(
                                    (reason, count) ->
                                        series.call(
                                            count.doubleValue(), protocol.label(), reason))))
        .register(registry);
  }
}
