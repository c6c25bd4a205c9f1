package io.meshspan.mesh.consensus;

import io.meshspan.api.FreePorts;
import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.identity.IssuedIdentities;
import io.meshspan.mesh.identity.NodeIdentity;
import io.meshspan.mesh.identity.SpiffeIds;
import io.meshspan.mesh.topology.NodeAddresses;
import io.meshspan.mesh.topology.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Three real Ratis servers over real gRPC and mTLS, with certificates that live two seconds. */
final class RaftGroupUnderTest implements AutoCloseable {
  private static final Duration LIFETIME = Duration.ofSeconds(2);
  static final int SNAPSHOT_EVERY = 20;
  static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

  final Map<NodeId, Integer> ports = new HashMap<>();
  final Map<NodeId, ReplicatedSettings> running = new TreeMap<>();
  final List<String> read = new CopyOnWriteArrayList<>();
  final Map<NodeId, Log> logs = new TreeMap<>();
  private final Path data;
  private final Meshspan meshspan;
  private final IssuedIdentities identities;

  RaftGroupUnderTest(Path data, Meshspan meshspan) throws IOException {
    this.data = data;
    this.meshspan = meshspan;
    identities = new IssuedIdentities(data.resolve("identity"), NODES.size(), LIFETIME);
    for (NodeId node : NODES) {
      ports.put(node, FreePorts.one());
    }
    for (NodeId node : NODES) {
      start(node);
    }
  }

  /** Starts a node, or starts it again with its data. */
  void start(NodeId node) throws IOException {
    Path directory = data.resolve(node.toString());
    running.put(
        node,
        ReplicatedSettings.start(
            node,
            NODES,
            new NodeAddresses(Optional.empty(), ports::get),
            directory,
            securityOf(identities.of(node, meshspan)),
            (index, entry) -> read.add(node + " " + entry),
            logs.computeIfAbsent(node, each -> new Log()),
            meshspan,
            SNAPSHOT_EVERY));
  }

  /** What a server does with its log. */
  static final class Log implements LogObserver {
    final List<Long> flushedBefore = new CopyOnWriteArrayList<>();
    final Map<TraceContext, Long> indexes = new ConcurrentHashMap<>();
    volatile long flushed = -1;

    @Override
    public void beforeSync(long index) {
      flushed = index;
    }

    @Override
    public void applied(long index, TraceContext request) {
      flushedBefore.add(flushed);
      if (request.isPresent()) {
        indexes.put(request, index);
      }
    }
  }

  private static PeerTls securityOf(NodeIdentity identity) {
    return new PeerTls(identity.keyManager(), identity.trustManager(NODES), SpiffeIds::nodeOf);
  }

  @Override
  public void close() throws IOException {
    for (ReplicatedSettings settings : running.values()) {
      settings.close();
    }
    identities.close();
  }
}
