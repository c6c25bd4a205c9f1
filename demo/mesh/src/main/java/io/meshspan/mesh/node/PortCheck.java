package io.meshspan.mesh.node;

import io.meshspan.mesh.topology.NodeAddresses;
import io.meshspan.mesh.topology.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Checks ports before the libraries open them, since their own errors are hard to read. */
final class PortCheck {
  private PortCheck() {}

  /**
   * @throws IOException if a port is in use
   */
  static void checkFree(NodeOptions options) throws IOException {
    check(options.raft(), options.self(), "raft");
    check(options.gossip(), options.self(), "gossip");
    check(options.links(), options.self(), "links");
  }

  private static void check(NodeAddresses addresses, NodeId self, String use) throws IOException {
    int port = addresses.portOf(self);
    InetAddress address = InetAddress.getByName(addresses.listenOn());
    try (ServerSocket probe = new ServerSocket(port, 1, address)) {
      probe.getLocalPort();
    } catch (IOException e) {
      throw new IOException(
          "port " + port + " (" + use + ") is in use; choose others with --port-offset", e);
    }
  }
}
