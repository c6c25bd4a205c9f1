package io.meshspan.instrumentation.kafka;

import io.meshspan.api.mesh.LinkReason;
import io.meshspan.instrumentation.common.server.PeerConnection;
import io.meshspan.instrumentation.common.server.PeerLinks;
import io.meshspan.instrumentation.common.server.Reporter;
import java.net.SocketTimeoutException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells from the quorum's requests and the followers' fetches which peers this node reaches.
 * Thread-safe.
 */
final class Connections {
  private static final String QUORUM = "quorum";
  private static final String INCOMING = "incoming";

  private static final int CACHED = 256;

  /** Kafka fails requests at once while it waits to connect again, for up to a second. */
  private static final long REASON_LASTS = 3 * Reporter.SECOND;

  private record Disconnection(LinkReason reason, long time) {}

  private record Incoming(long peerId, PeerConnection connection) {}

  private final PeerLinks links;
  private final IdentityCache<PeerConnection> bySender = new IdentityCache<>(CACHED);
  private final Incoming[] incoming = new Incoming[CACHED]; // a cache, by the peer's id
  private final Map<String, Disconnection> disconnections = new ConcurrentHashMap<>();
  private final Set<Object> closedSenders =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private volatile Class<?> fetchType; // null until the first fetch

  Connections(PeerLinks links) {
    this.links = links;
  }

  void quorumRequestEnded(long peerId, boolean isAnswered) {
    PeerConnection connection = links.connection(peerId, QUORUM);
    if (isAnswered) {
      connection.answered();
    } else {
      connection.failed(reasonOf(peerId, LinkReason.TIMED_OUT));
    }
  }

  /** Kafka itself waits 30 s for an answer, so the request is timed here. */
  void fetching(Object sender, Object request) {
    long holdMillis = isFetch(request) ? Members.FETCH_WAIT.getLong(request) : 0;
    connectionOf(sender).expect(TimeUnit.MILLISECONDS.toNanos(holdMillis));
  }

  private boolean isFetch(Object request) {
    if (request.getClass() != fetchType) {
      if (!Members.FETCH_WAIT.appliesTo(request)) {
        return false;
      }
      fetchType = request.getClass();
    }
    return true;
  }

  void fetched(Object sender, Throwable failure) {
    PeerConnection connection = connectionOf(sender);
    if (failure == null) {
      connection.answered();
    } else if (closedSenders.contains(sender)) {
      connection.released();
    } else if (failure instanceof SocketTimeoutException) {
      connection.failed(LinkReason.TIMED_OUT);
    } else {
      connection.failed(reasonOf(leaderOf(sender), LinkReason.CLOSED));
    }
  }

  /** A peer whose fetches arrive is reachable, even if it is too slow to answer this node's. */
  void fetchReceived(Object parameters) {
    long peerId = Members.FETCHING_REPLICA.getLong(parameters);
    if (peerId >= 0) { // consumers have negative ids
      connectionFrom(peerId).answered();
    }
  }

  private PeerConnection connectionFrom(long peerId) {
    int slot = (int) (peerId % CACHED);
    Incoming known = incoming[slot];
    if (known == null || known.peerId() != peerId) {
      known = new Incoming(peerId, links.connection(peerId, INCOMING));
      incoming[slot] = known;
    }
    return known.connection();
  }

  /** The peer leads none of this broker's partitions any more. */
  void closed(Object sender) {
    closedSenders.add(sender);
    connectionOf(sender).released();
  }

  void disconnected(String nodeId, Object channelState, boolean isTimeout) {
    LinkReason reason =
        isTimeout
            ? LinkReason.TIMED_OUT
            : switch (Members.CHANNEL_STATE.get(channelState).toString()) {
              case "NOT_CONNECTED" -> LinkReason.REFUSED;
              case "AUTHENTICATION_FAILED" -> LinkReason.IDENTITY;
              default -> LinkReason.CLOSED;
            };
    disconnections.put(nodeId, new Disconnection(reason, System.nanoTime()));
  }

  private LinkReason reasonOf(long peerId, LinkReason otherwise) {
    Disconnection last = disconnections.get(Long.toString(peerId));
    return last != null && System.nanoTime() - last.time() < REASON_LASTS
        ? last.reason()
        : otherwise;
  }

  private PeerConnection connectionOf(Object sender) {
    PeerConnection connection = bySender.get(sender);
    if (connection == null) {
      connection = links.connection(leaderOf(sender), Members.FETCHER_ID.get(sender));
      bySender.put(sender, connection);
    }
    return connection;
  }

  private static long leaderOf(Object sender) {
    return Members.ADDRESS_ID.getLong(Members.FETCH_SOURCE.get(sender));
  }
}
