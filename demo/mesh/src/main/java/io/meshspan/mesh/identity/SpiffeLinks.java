package io.meshspan.mesh.identity;

import io.meshspan.instrumentation.spiffe.AuthenticatedSocket;
import io.meshspan.instrumentation.spiffe.MutualTls;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import io.meshspan.mesh.transport.LinkSecurity;
import io.spiffe.spiffeid.SpiffeId;
import java.io.IOException;
import java.net.Socket;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Links with mutual TLS. The dialling node expects its neighbour's SPIFFE ID, and the accepting
 * node any of its neighbours'.
 */
final class SpiffeLinks implements LinkSecurity {
  private final SvidSource svids;
  private final MutualTls tls;
  private final Set<SpiffeId> neighbours;
  private final Predicate<SpiffeId> isRevoked;

  SpiffeLinks(
      NodeId self,
      Topology topology,
      SvidSource svids,
      MutualTls tls,
      Predicate<SpiffeId> isRevoked) {
    this.svids = svids;
    this.tls = tls;
    this.isRevoked = isRevoked;
    this.neighbours =
        topology.neighboursOf(self).stream()
            .map(SpiffeIds::of)
            .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public <T> T dialled(Socket tcp, NodeId neighbour, Greeting<T> greeting) throws IOException {
    requireSvid();
    SpiffeId id = SpiffeIds.of(neighbour);
    SpiffeId expected = isRevoked.test(id) ? SpiffeIds.NOBODY : id;
    return tls.connect(tcp, expected, socket -> greeting.exchange(socket, neighbour));
  }

  @Override
  public <T> T accepted(Socket tcp, Greeting<T> greeting) throws IOException {
    requireSvid();
    Set<SpiffeId> welcome =
        neighbours.stream().filter(isRevoked.negate()).collect(Collectors.toSet());
    AuthenticatedSocket link = tls.accept(tcp, welcome);
    NodeId neighbour =
        SpiffeIds.nodeOf(link.peer())
            .orElseThrow(() -> new IOException(link.peer() + " is not a node of this mesh"));
    return greeting.exchange(link.socket(), neighbour);
  }

  private void requireSvid() throws IOException {
    if (!svids.isAvailable()) {
      throw new IOException("no SVID received from the identity service yet");
    }
  }
}
