package io.meshspan.instrumentation.cassandra;

import com.codahale.metrics.Counting;
import com.github.benmanes.caffeine.cache.Cache;
import io.meshspan.instrumentation.common.hooks.Accessor;
import io.meshspan.instrumentation.common.server.ServerIdentity;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.gms.ApplicationState;
import org.apache.cassandra.gms.EndpointState;
import org.apache.cassandra.gms.Gossiper;
import org.apache.cassandra.gms.VersionedValue;
import org.apache.cassandra.hints.HintsService;
import org.apache.cassandra.locator.InetAddressAndPort;
import org.apache.cassandra.net.Message;
import org.apache.cassandra.service.StorageService;

/**
 * Reads the node's peers from its gossip and its hints. Takes no lock. Hooks may call it on any
 * thread; the reporter's thread calls {@link #read}.
 */
final class PeerReader {
  private final MessagingReader messaging = new MessagingReader();
  private final Set<Object> markedDown = ConcurrentHashMap.newKeySet();
  private final Map<InetAddressAndPort, Long> clockLeads = new ConcurrentHashMap<>();

  void onMarkedDown(Object address) {
    markedDown.add(address);
  }

  /** A late message proves nothing, but one from the future proves that the clocks differ. */
  void onMessage(Object received) {
    Message<?> message = (Message<?>) received;
    long lead = message.createdAtNanos() - System.nanoTime();
    if (lead > 0) {
      clockLeads.put(message.from(), lead);
    }
  }

  /** Leaves out peers that have left the ring, and those whose host ID gossip has not told yet. */
  Collection<PeerReading> read(String ownId, long now) {
    Map<InetAddressAndPort, EndpointState> states = Gossiper.instance.endpointStateMap;
    messaging.refresh();
    Map<Object, PeerReading.Waits> waits = MessagingReader.waits(now);
    Map<String, PeerReading> peers = new HashMap<>();
    Map<String, Integer> generations = new HashMap<>();
    states.forEach(
        (address, state) -> {
          boolean wasMarkedDown = markedDown.remove(address);
          String hostId = NodeReader.valueOf(state, ApplicationState.HOST_ID);
          String id = ServerIdentity.shortened(hostId);
          int generation = state.getHeartBeatState().getGeneration();
          // After a change of address, gossip keeps the old one for a while, with an older
          // generation.
          if (id.isEmpty()
              || id.equals(ownId)
              || Gossiper.instance.isDeadState(state)
              || generations.merge(id, generation, Math::max) != generation) {
            return;
          }
          peers.put(
              id,
              new PeerReading(
                  id,
                  statusOf(state),
                  wasMarkedDown,
                  NodeReader.valueOf(state, ApplicationState.DC)
                      .equals(DatabaseDescriptor.getLocalDataCenter()),
                  messaging.traffic(address),
                  waits.getOrDefault(address, PeerReading.Waits.NONE),
                  hints(address, hostId),
                  Objects.requireNonNullElse(clockLeads.remove(address), 0L)));
        });
    markedDown.retainAll(states.keySet());
    clockLeads.keySet().retainAll(states.keySet());
    return peers.values();
  }

  private static PeerReading.Status statusOf(EndpointState state) {
    if (state.getStatus().equals(VersionedValue.SHUTDOWN)) {
      return PeerReading.Status.SHUT_DOWN;
    }
    return state.isAlive() ? PeerReading.Status.ALIVE : PeerReading.Status.NOT_ALIVE;
  }

  private static PeerReading.Hints hints(InetAddressAndPort address, String hostId) {
    if (!StorageService.instance.isDaemonSetupCompleted()) {
      return PeerReading.Hints.NONE;
    }
    Object created = hintCounters(CassandraAccessors.HINTS_CREATED).get(address);
    // Asking for the oldest hint of any other peer would create an empty store for it.
    if (created == null
        && !hintCounters(CassandraAccessors.HINTS_NOT_STORED).containsKey(address)) {
      return PeerReading.Hints.NONE;
    }
    long oldest = HintsService.instance.findOldestHintTimestamp(UUID.fromString(hostId));
    long ageMillis =
        oldest == Long.MAX_VALUE
            ? 0
            : Math.max(
                Gossiper.instance.getEndpointDowntime(address),
                DatabaseDescriptor.hintWindowPersistentEnabled()
                    ? System.currentTimeMillis() - oldest
                    : 0);
    return new PeerReading.Hints(
        created instanceof Counting counter ? counter.getCount() : 0,
        TimeUnit.MILLISECONDS.toNanos(ageMillis),
        TimeUnit.MILLISECONDS.toNanos(DatabaseDescriptor.getMaxHintWindow()));
  }

  private static Map<?, ?> hintCounters(Accessor cache) {
    return ((Cache<?, ?>) cache.get(HintsService.instance.metrics)).asMap();
  }
}
