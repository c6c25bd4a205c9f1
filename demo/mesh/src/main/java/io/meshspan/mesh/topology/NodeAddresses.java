package io.meshspan.mesh.topology;

import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The addresses of all nodes for one protocol. Host names are resolved for every connection, so a
 * node may move.
 *
 * @param domain DNS domain of the nodes' hosts, for example {@code mesh} for {@code node-1.mesh};
 *     empty if all nodes are on this host
 * @param ports the port of each node
 */
public record NodeAddresses(Optional<String> domain, ToIntFunction<NodeId> ports) {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String ALL_INTERFACES = "0.0.0.0";

  public String hostOf(NodeId node) {
    return domain.map(name -> node + "." + name).orElse(LOOPBACK);
  }

  public int portOf(NodeId node) {
    return ports.applyAsInt(node);
  }

  /** For example {@code node-1.mesh:17101}. */
  public String addressOf(NodeId node) {
    return hostOf(node) + ":" + portOf(node);
  }

  /**
   * The address to listen on: loopback, or all interfaces, since a host may not know by which
   * address others reach it.
   */
  public String listenOn() {
    return domain.isPresent() ? ALL_INTERFACES : LOOPBACK;
  }
}
