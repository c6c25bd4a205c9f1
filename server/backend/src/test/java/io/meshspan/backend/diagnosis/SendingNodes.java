package io.meshspan.backend.diagnosis;

import static io.meshspan.backend.SentSpans.entry;
import static io.meshspan.backend.SentSpans.text;

import io.meshspan.backend.Backend;
import io.meshspan.backend.Client;
import io.meshspan.backend.SentSpans;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Nodes that send a span four times a second, and keep what a backend refuses. They share their
 * requests, so that a slow machine delays all alike.
 */
final class SendingNodes implements AutoCloseable {
  private final Client client;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Boolean> isFailing = new ConcurrentHashMap<>();
  private final Map<String, Integer> heldUntil = new ConcurrentHashMap<>();
  private final Map<String, List<ResourceSpans>> unsent = new HashMap<>();
  private final AtomicInteger accepted = new AtomicInteger();
  private long lastId;

  SendingNodes(Backend backend) {
    this.client = new Client(backend);
    var unused = thread.scheduleWithFixedDelay(this::send, 0, 250, TimeUnit.MILLISECONDS);
  }

  void start(String... nodes) {
    List.of(nodes).forEach(node -> isFailing.put(node, false));
  }

  /** Each span of the node is evidence of a stall from now on. */
  void stall(String node) {
    isFailing.put(node, true);
  }

  void kill(String node) {
    isFailing.remove(node);
  }

  /** The node's spans wait until this many more requests were accepted. */
  void holdBack(String node, int requests) {
    heldUntil.put(node, accepted.get() + requests);
  }

  int acceptedRequests() {
    return accepted.get();
  }

  private void send() {
    isFailing.forEach(
        (node, fails) ->
            unsent.computeIfAbsent(node, any -> new ArrayList<>()).add(cycle(node, fails)));
    List<String> due =
        unsent.keySet().stream()
            .filter(node -> heldUntil.getOrDefault(node, 0) <= accepted.get())
            .toList();
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    due.forEach(node -> request.addAllResourceSpans(unsent.get(node)));
    if (isAccepted(request.build())) {
      due.forEach(unsent::remove);
      accepted.incrementAndGet();
    }
  }

  private boolean isAccepted(ExportTraceServiceRequest request) {
    try {
      return client
              .post(request.toByteArray(), "Content-Type", "application/x-protobuf")
              .statusCode()
          == 200;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  private ResourceSpans cycle(String node, boolean fails) {
    Span.Builder span =
        SentSpans.span(++lastId, "mape_k.cycle")
            .setTraceId(SentSpans.bytes(1, lastId))
            .addAttributes(entry("mape_k.cycle.outcome", text(fails ? "failed" : "healthy")));
    ResourceSpans.Builder spans = SentSpans.of(node, span).getResourceSpans(0).toBuilder();
    spans.getResourceBuilder().addAttributes(entry("mesh.node.id", text(node)));
    return spans.build();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
