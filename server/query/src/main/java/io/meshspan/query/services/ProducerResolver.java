package io.meshspan.query.services;

import io.meshspan.query.QueryService;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.CallTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * Follows the links of consumer spans that name no queue. Each link costs a trace lookup, so many
 * messages are estimated from a random sample.
 */
final class ProducerResolver {
  private static final int MAX_TRACES = 300;
  private static final int MAX_SPANS = 100_000;

  private final QueryService queries;
  private final Traffic traffic;

  /** The queue of each producer span, or its service if it names none. */
  private final Map<TraceId, Map<SpanId, Component>> senders = new HashMap<>();

  private int spansRead;

  ProducerResolver(QueryService queries, Traffic traffic) {
    this.queries = queries;
    this.traffic = traffic;
  }

  /** Adds a call for each message, and returns whether all links were followed. */
  boolean resolve() {
    Collections.shuffle(traffic.linkedMessages, new Random(1));
    int all = traffic.linkedMessages.size();
    int followed = 0;
    while (followed < all && senders.size() < MAX_TRACES && spansRead < MAX_SPANS) {
      senders.computeIfAbsent(traffic.linkedMessages.get(followed++).link().traceId(), this::read);
    }
    for (Traffic.LinkedMessage each : traffic.linkedMessages.subList(0, followed)) {
      Component sender = senders.get(each.link().traceId()).get(each.link().spanId());
      if (sender != null) {
        Measurement scaled = each.measurement().times((double) all / followed);
        traffic.calls.add(new ServiceCall(sender, each.consumer(), each.operation(), scaled));
      }
    }
    return followed == all;
  }

  private Map<SpanId, Component> read(TraceId id) {
    Map<SpanId, Component> found = new HashMap<>();
    try {
      queries.trace(
          id,
          trace -> {
            spansRead += trace.spans().size();
            trace.spans().stream()
                .filter(span -> span.kind() == SpanKind.PRODUCER)
                .forEach(span -> found.put(span.spanId(), senderOf(span)));
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  private Component senderOf(Span producer) {
    Component service = traffic.replica(producer.resource()).service();
    return CallTarget.of(producer)
        .filter(target -> target.type() == CallTarget.Type.QUEUE)
        .map(queue -> Component.of(queue, service.mesh()))
        .orElse(service);
  }
}
