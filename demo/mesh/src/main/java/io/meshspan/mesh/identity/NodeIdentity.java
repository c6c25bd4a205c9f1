package io.meshspan.mesh.identity;

import io.grpc.Context;
import io.meshspan.api.Meshspan;
import io.meshspan.api.spiffe.SpiffeSpans;
import io.meshspan.instrumentation.spiffe.SpiffeTracing;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import io.meshspan.mesh.transport.LinkSecurity;
import io.spiffe.exception.SocketEndpointAddressException;
import io.spiffe.provider.SpiffeKeyManager;
import io.spiffe.provider.SpiffeTrustManager;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.workloadapi.DefaultWorkloadApiClient;
import io.spiffe.workloadapi.DefaultWorkloadApiClient.ClientOptions;
import io.spiffe.workloadapi.WorkloadApiClient;
import io.spiffe.workloadapi.retry.ExponentialBackoffPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SPIFFE identity of a node, kept current by the Workload API.
 *
 * <pre>{@code
 * try (NodeIdentity identity = NodeIdentity.watch(self, "unix:/run/mesh/node-1.sock", meshspan)) {
 *   Transport.listen(self, topology, emulation, identity.links(topology), port);
 * }
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class NodeIdentity implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeIdentity.class);
  private static final String UNIX = "unix:";
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(3);

  /** Reconnects faster than java-spiffe's default of up to a minute. */
  private static final ExponentialBackoffPolicy RETRY =
      ExponentialBackoffPolicy.builder()
          .initialDelay(Duration.ofSeconds(1))
          .maxDelay(Duration.ofSeconds(4))
          .build();

  private final NodeId self;
  private final SvidSource svids;
  private final SpiffeTracing tracing;
  private final WorkloadApiClient client;
  private final SpiffeSpans spans;
  private final Set<SpiffeId> revoked = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService deadlines =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread thread = new Thread(task, "identity-deadlines");
            thread.setDaemon(true);
            return thread;
          });

  private NodeIdentity(
      NodeId self,
      SvidSource svids,
      SpiffeTracing tracing,
      WorkloadApiClient client,
      SpiffeSpans spans) {
    this.self = self;
    this.svids = svids;
    this.tracing = tracing;
    this.client = client;
    this.spans = spans;
  }

  /**
   * Subscribes to the node's SVIDs. Does not wait for the first one, and retries while the service
   * is unavailable.
   *
   * @param endpoint {@code unix:/path} or {@code tcp://127.0.0.1:port}. Without Unix domain sockets
   *     the path is a file with the address, which the identity service writes.
   * @throws IOException if the endpoint is invalid
   */
  public static NodeIdentity watch(NodeId self, String endpoint, Meshspan meshspan)
      throws IOException {
    SpiffeTracing tracing = SpiffeTracing.of(meshspan, self.toString());
    SvidSource svids = new SvidSource(SpiffeIds.of(self));
    WorkloadApiClient client = tracing.traced(connected(addressOf(endpoint)));
    client.watchX509Context(svids);
    return new NodeIdentity(self, svids, tracing, client, meshspan.spiffe());
  }

  private static String addressOf(String endpoint) throws IOException {
    if (!endpoint.startsWith(UNIX)) {
      return endpoint;
    }
    Path socket = Path.of(endpoint.substring(UNIX.length()));
    return Files.isRegularFile(socket) ? Files.readString(socket) : endpoint;
  }

  private static WorkloadApiClient connected(String endpoint) throws IOException {
    try {
      return DefaultWorkloadApiClient.newClient(
          ClientOptions.builder()
              .spiffeSocketPath(endpoint)
              .exponentialBackoffPolicy(RETRY)
              .build());
    } catch (SocketEndpointAddressException e) {
      throw new IOException("--identity: " + e.getMessage(), e);
    } catch (IllegalStateException e) { // java-spiffe supports Unix domain sockets only on Linux
      throw new IOException(
          endpoint + " does not exist; start the identity service before the nodes", e);
    }
  }

  /** Waits for the first SVID. Without one, connections fail and are retried. */
  public void awaitFirst(Duration limit) {
    if (!svids.awaitFirst(limit)) {
      LOG.warn("no SVID received within {}; is the identity service running?", limit);
    }
  }

  /** Returns the security of links between this node and its neighbours. */
  public LinkSecurity links(Topology topology) {
    return new SpiffeLinks(self, topology, svids, tracing.mutualTls(svids), revoked::contains);
  }

  /** Returns a key manager that presents the current SVID, for connections other than links. */
  public X509ExtendedKeyManager keyManager() {
    return new SpiffeKeyManager(svids);
  }

  /** Returns a trust manager that accepts only these nodes, for connections other than links. */
  public X509ExtendedTrustManager trustManager(Collection<NodeId> nodes) {
    Set<SpiffeId> ids = nodes.stream().map(SpiffeIds::of).collect(Collectors.toUnmodifiableSet());
    return new SpiffeTrustManager(
        svids, () -> ids.stream().filter(id -> !revoked.contains(id)).collect(Collectors.toSet()));
  }

  /** Rejects these nodes, and only these, on new connections. */
  public void revoke(Collection<NodeId> nodes) {
    Set<SpiffeId> ids = nodes.stream().map(SpiffeIds::of).collect(Collectors.toSet());
    revoked.addAll(ids);
    revoked.retainAll(ids);
  }

  /**
   * Records the metric {@code spiffe.svid.expiry}.
   *
   * @return the seconds until the SVID expires; empty if there is none
   */
  public OptionalDouble recordExpiry() {
    Optional<Instant> end = svids.expiry();
    if (end.isEmpty()) {
      return OptionalDouble.empty();
    }
    double seconds = Duration.between(Instant.now(), end.get()).toMillis() / 1000.0;
    spans.recordSvidExpiry(seconds);
    return OptionalDouble.of(seconds);
  }

  /**
   * Fetches a new SVID within 3 s, instead of waiting for the service to send one.
   *
   * @return false if none was received; the old one then stays in use
   */
  public boolean fetchSvid() {
    try (Context.CancellableContext within =
        Context.current()
            .withDeadlineAfter(FETCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS, deadlines)) {
      svids.onUpdate(within.call(client::fetchX509Context));
      return true;
    } catch (Exception e) { // thrown by Callable
      LOG.warn("cannot fetch an SVID: {}", e.toString());
      return false;
    }
  }

  @Override
  public void close() {
    deadlines.shutdownNow();
    try {
      client.close();
    } catch (IOException e) {
      LOG.debug("cannot close the Workload API client", e);
    }
  }
}
