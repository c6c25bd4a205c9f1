package io.meshspan.mesh.identity;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.FreePorts;
import io.meshspan.api.Meshspan;
import io.meshspan.mesh.identity.service.IdentityOptions;
import io.meshspan.mesh.identity.service.IdentityOptions.Sockets;
import io.meshspan.mesh.identity.service.IdentityService;
import io.meshspan.mesh.topology.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A real identity service, and identities of nodes from it. */
public final class IssuedIdentities implements AutoCloseable {
  private final IdentityOptions options;
  private IdentityService service;
  private final List<NodeIdentity> nodes = new ArrayList<>();

  public IssuedIdentities(Path data, int nodes, Duration lifetime) throws IOException {
    // Without Unix domain sockets the service uses ports.
    int[] ports = IntStream.rangeClosed(17_401, 17_400 + nodes).toArray();
    options =
        new IdentityOptions(
            nodes, Optional.empty(), data, FreePorts.offsetFor(ports), lifetime, Sockets.UNIX);
    service = IdentityService.start(options);
  }

  /** Returns the identity of a node after it received its SVID. */
  public NodeIdentity of(NodeId node, Meshspan meshspan) throws IOException {
    NodeIdentity identity = NodeIdentity.watch(node, service.endpoints().get(node), meshspan);
    nodes.add(identity);
    await().atMost(30, SECONDS).until(() -> identity.recordExpiry().isPresent());
    return identity;
  }

  public void endService() {
    service.close();
  }

  /** Starts the service again with the same root. */
  public void startServiceAgain() throws IOException {
    service = IdentityService.start(options);
  }

  @Override
  public void close() {
    nodes.forEach(NodeIdentity::close);
    service.close();
  }
}
