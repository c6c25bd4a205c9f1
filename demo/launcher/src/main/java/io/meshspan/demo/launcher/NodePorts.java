package io.meshspan.demo.launcher;

import io.meshspan.cli.common.UserErrorException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** The ports of the nodes. */
final class NodePorts {
  private static final int METRICS = 17_500;

  private NodePorts() {}

  /** Throws {@link UserErrorException} if a port is in use. */
  static void checkFree(int nodes, int offset, boolean hasMetrics) {
    for (int node = 1; node <= nodes; node++) {
      String name = "node-" + node;
      checkFree(17_100 + node + offset, "Raft", name);
      checkFree(17_200 + node + offset, "gossip", name);
      checkFree(17_300 + node + offset, "links", name);
      if (hasMetrics) {
        checkFree(metrics(node, offset), "metrics", name);
      }
    }
  }

  static int metrics(int node, int offset) {
    return METRICS + node + offset;
  }

  /** Throws {@link UserErrorException} if the port is in use. */
  static void checkFree(int port, String purpose, String node) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true); // ignores connections that closed a moment ago
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    } catch (IOException e) {
      throw new UserErrorException(
          "port %d (%s of %s) is in use: choose others with --port-offset N"
              .formatted(port, purpose, node),
          e);
    }
  }
}
