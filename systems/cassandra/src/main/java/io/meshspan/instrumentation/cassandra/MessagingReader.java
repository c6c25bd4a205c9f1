package io.meshspan.instrumentation.cassandra;

import io.meshspan.instrumentation.common.hooks.Accessor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.apache.cassandra.db.SinglePartitionReadCommand;
import org.apache.cassandra.locator.InetAddressAndPort;
import org.apache.cassandra.metrics.InternodeOutboundMetrics;
import org.apache.cassandra.net.InboundMessageHandlers;
import org.apache.cassandra.net.MessagingService;
import org.apache.cassandra.net.OutboundConnection;
import org.apache.cassandra.net.OutboundConnections;
import org.apache.cassandra.net.RequestCallbacks;
import org.apache.cassandra.service.AbstractWriteResponseHandler;
import org.apache.cassandra.service.reads.ReadCallback;

/** Reads the node's connections and unanswered requests. Takes no lock. Not thread-safe. */
final class MessagingReader {
  /** Bounds the work on an overloaded node. The requests are in the order of their hashes. */
  private static final int MAX_REQUESTS = 4096;

  /**
   * When gossip evicts a peer, Cassandra drops its counters but leaves its connections open. If the
   * peer returns, only those old counters grow.
   */
  private final Map<InetAddressAndPort, Set<InboundMessageHandlers>> inbound = new HashMap<>();

  /** Call it before {@link #traffic}, once a round. */
  void refresh() {
    inbound.values().forEach(handlers -> handlers.removeIf(each -> each.count() == 0));
    MessagingService.instance()
        .messageHandlers
        .forEach(
            (peer, handlers) ->
                inbound.computeIfAbsent(peer, any -> new HashSet<>()).add(handlers));
    inbound.values().removeIf(Set::isEmpty);
  }

  /** Returns the clients' reads and writes by the peer's address. */
  static Map<Object, PeerReading.Waits> waits(long now) {
    Map<Object, PeerReading.Waits> waits = new HashMap<>();
    Iterator<?> requests =
        ((Map<?, ?>) CassandraAccessors.CALLBACKS.get(MessagingService.instance().callbacks))
            .values()
            .iterator();
    for (int i = 0; i < MAX_REQUESTS && requests.hasNext(); i++) {
      RequestCallbacks.CallbackInfo request = (RequestCallbacks.CallbackInfo) requests.next();
      if (isUsuallyQuick(request.callback)) {
        long age = Math.max(0, now - CassandraAccessors.CALLBACK_CREATED_AT.getLong(request));
        waits.merge(
            CassandraAccessors.CALLBACK_PEER.get(request),
            new PeerReading.Waits(1, age),
            PeerReading.Waits::plus);
      }
    }
    return waits;
  }

  PeerReading.Traffic traffic(InetAddressAndPort peer) {
    Set<InboundMessageHandlers> in = inbound.getOrDefault(peer, Set.of());
    OutboundConnections out = MessagingService.instance().channelManagers.get(peer);
    long received = 0;
    boolean hasInbound = false;
    for (InboundMessageHandlers each : in) {
      received += each.receivedCount();
      hasInbound |= each.count() > 0;
    }
    // Without counters, as after an eviction before an attach, answers would go unnoticed.
    if (out == null || in.isEmpty()) {
      return new PeerReading.Traffic(received, 0, 0, 0, false, hasInbound, false, false);
    }
    long urgent = out.urgent.submittedCount();
    return new PeerReading.Traffic(
        received,
        urgent + out.small.submittedCount() + out.large.submittedCount(),
        urgent,
        CassandraAccessors.OUTBOUND_METRICS.get(out) instanceof InternodeOutboundMetrics metrics
            ? metrics.expiredCallbacks.getCount()
            : 0,
        isConnecting(out.urgent) || isConnecting(out.small),
        hasInbound,
        hasCounted(in, CassandraAccessors.URGENT_COUNTERS),
        hasCounted(in, CassandraAccessors.SMALL_COUNTERS));
  }

  private static boolean hasCounted(Set<InboundMessageHandlers> handlers, Accessor counters) {
    return handlers.stream()
        .anyMatch(each -> CassandraAccessors.PROCESSED_COUNT.getLong(counters.get(each)) > 0);
  }

  private static boolean isConnecting(OutboundConnection connection) {
    return connection.pendingCount() > 0 && !connection.isConnected();
  }

  /** Hints, repairs and scans of a token range may take long on a healthy node. */
  private static boolean isUsuallyQuick(Object callback) {
    return callback instanceof AbstractWriteResponseHandler
        || (callback instanceof ReadCallback
            && CassandraAccessors.READ_COMMAND.get(callback) instanceof SinglePartitionReadCommand);
  }
}
