package io.meshspan.instrumentation.cassandra;

import io.meshspan.instrumentation.common.server.ServerIdentity;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.db.Keyspace;
import org.apache.cassandra.dht.Token;
import org.apache.cassandra.locator.AbstractReplicationStrategy;
import org.apache.cassandra.locator.InetAddressAndPort;
import org.apache.cassandra.locator.NetworkTopologyStrategy;
import org.apache.cassandra.locator.TokenMetadata;
import org.apache.cassandra.schema.ReplicationParams;
import org.apache.cassandra.schema.Schema;
import org.apache.cassandra.service.StorageService;

/**
 * Finds the keyspaces that lack a quorum. It visits every token, so it runs only after a change.
 * Thread-safe.
 */
final class QuorumReader {
  private static final int MAX_KEYSPACES = 16;

  private record Input(Map<String, Boolean> missing, long ringVersion, UUID schemaVersion) {
    static Input of(Map<String, Boolean> missing) {
      return new Input(
          missing,
          StorageService.instance.getTokenMetadata().getRingVersion(),
          Schema.instance.getVersion());
    }
  }

  private volatile Input input;
  private volatile List<String> unavailable = List.of();

  List<String> unavailableKeyspaces() {
    return unavailable;
  }

  /** {@code missing} is from {@link RingReports#missingPeers}. */
  boolean isOutdated(Map<String, Boolean> missing) {
    return !Input.of(missing).equals(input);
  }

  /** Takes the read lock of the ring. */
  void update(Map<String, Boolean> missing) {
    Input next = Input.of(missing);
    unavailable = missing.isEmpty() ? List.of() : find(missing);
    input = next;
  }

  private static List<String> find(Map<String, Boolean> missing) {
    TokenMetadata ring = StorageService.instance.getTokenMetadata().cachedOnlyTokenMap();
    Map<InetAddressAndPort, String> ids = new HashMap<>();
    ring.getEndpointToHostIdMapForReading()
        .forEach((address, id) -> ids.put(address, ServerIdentity.shortened(id.toString())));
    Map<ReplicationParams, Boolean> results = new HashMap<>();
    return TableReader.userKeyspaces()
        .filter(
            keyspace ->
                results.computeIfAbsent(
                    keyspace.getMetadata().params.replication,
                    any -> lacksQuorum(keyspace.getReplicationStrategy(), ring, ids, missing)))
        .map(Keyspace::getName)
        .sorted()
        .limit(MAX_KEYSPACES)
        .toList();
  }

  private static boolean lacksQuorum(
      AbstractReplicationStrategy strategy,
      TokenMetadata ring,
      Map<InetAddressAndPort, String> ids,
      Map<String, Boolean> missing) {
    Collection<InetAddressAndPort> counted =
        strategy instanceof NetworkTopologyStrategy
            ? ring.getTopology()
                .getDatacenterEndpoints()
                .get(DatabaseDescriptor.getLocalDataCenter())
            : ids.keySet();
    Set<InetAddressAndPort> nodes = new HashSet<>(counted);
    for (Token token : ring.sortedTokens()) {
      List<String> replicas =
          strategy.calculateNaturalReplicas(token, ring).endpoints().stream()
              .filter(nodes::contains)
              .map(address -> ids.getOrDefault(address, ""))
              .toList();
      if (Quorum.isLost(replicas, missing)) {
        return true;
      }
    }
    return false;
  }
}
