package io.meshspan.backend.metrics;

import io.meshspan.backend.metrics.ServiceGraphEdges.Edge;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Pairs the client and the server span of each request, as Tempo's metrics generator does. A client
 * span that stays unpaired counts as a call to the peer service that it names, if any. Thread-safe.
 */
final class ServiceGraphPairing {
  /** The client of a server span without a parent. */
  private static final String EXTERNAL_CLIENT = "user";

  private final ServiceGraphEdges edges;
  private final long timeoutMillis;
  private final int maxWaiting;

  // In the order of arrival, for expiry.
  private final Map<RequestKey, Waiting> waiting = new LinkedHashMap<>();
  private long unpaired;
  private long dropped;

  /**
   * @param timeoutMillis how long a span waits for the other side
   * @param maxWaiting the number of waiting spans, beyond which spans are dropped
   */
  ServiceGraphPairing(ServiceGraphEdges edges, long timeoutMillis, int maxWaiting) {
    this.edges = edges;
    this.timeoutMillis = timeoutMillis;
    this.maxWaiting = maxWaiting;
  }

  /** The ids that the client span and the server span share. */
  private record RequestKey(TraceId trace, long clientSpan) {}

  /** A span that waits for the other side, reduced to what is needed. */
  private record Waiting(
      RequestSide side, boolean isClient, Optional<String> peer, long arrivedMillis) {}

  synchronized void record(List<Span> batch, long nowMillis) {
    for (Span span : batch) {
      switch (span.kind()) {
        case CLIENT, PRODUCER -> recordClient(span, nowMillis);
        case SERVER, CONSUMER -> recordServer(span, nowMillis);
        case INTERNAL, UNSPECIFIED -> {}
      }
    }
    expire(nowMillis);
  }

  private void recordClient(Span span, long nowMillis) {
    RequestSide client = RequestSide.of(span);
    Optional<String> database = PeerService.databaseOf(span);
    if (database.isPresent()) {
      Edge edge = new Edge(client.service(), LabelValues.truncate(database.get()), "database");
      edges.count(edge, client, client, nowMillis);
    } else {
      pair(span, span.spanId().bits(), new Waiting(client, true, PeerService.of(span), nowMillis));
    }
  }

  private void recordServer(Span span, long nowMillis) {
    RequestSide server = RequestSide.of(span);
    if (span.parent().isPresent()) {
      pair(
          span,
          span.parent().get().bits(),
          new Waiting(server, false, Optional.empty(), nowMillis));
    } else {
      RequestSide client = server.withoutSpan(PeerService.of(span).orElse(EXTERNAL_CLIENT));
      edges.count(virtual(client, server), client, server, nowMillis);
    }
  }

  private void pair(Span span, long clientSpan, Waiting side) {
    RequestKey key = new RequestKey(span.traceId(), clientSpan);
    Waiting other = waiting.get(key);
    if (other == null) {
      if (waiting.size() < maxWaiting) {
        waiting.put(key, side);
      } else {
        dropped++;
      }
      return;
    }
    if (other.isClient() == side.isClient()) {
      unpaired++;
      return;
    }
    waiting.remove(key);
    RequestSide client = side.isClient() ? side.side() : other.side();
    RequestSide server = side.isClient() ? other.side() : side.side();
    boolean isMessage = span.kind() == SpanKind.PRODUCER || span.kind() == SpanKind.CONSUMER;
    edges.count(
        new Edge(client.service(), server.service(), isMessage ? "messaging_system" : ""),
        client,
        server,
        side.arrivedMillis());
  }

  /** Removes the spans whose timeout has passed. */
  synchronized void expire(long nowMillis) {
    Iterator<Waiting> oldest = waiting.values().iterator();
    while (oldest.hasNext()) {
      Waiting each = oldest.next();
      if (each.arrivedMillis() > nowMillis - timeoutMillis) {
        return;
      }
      oldest.remove();
      if (each.peer().isPresent()) {
        RequestSide server = each.side().withoutSpan(each.peer().get());
        edges.count(virtual(each.side(), server), each.side(), server, nowMillis);
      } else {
        unpaired++;
      }
    }
  }

  private static Edge virtual(RequestSide client, RequestSide server) {
    return new Edge(client.service(), server.service(), "virtual_node");
  }

  /** Spans whose other side was not received and is unknown. */
  synchronized long unpaired() {
    return unpaired;
  }

  /** Spans that were dropped because too many waited. */
  synchronized long dropped() {
    return dropped;
  }
}
