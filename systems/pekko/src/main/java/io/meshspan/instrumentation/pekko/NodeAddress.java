package io.meshspan.instrumentation.pekko;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import org.apache.pekko.actor.Address;

/** Converts a node's address to attributes of OpenTelemetry's semantic conventions. */
final class NodeAddress {
  private static final AttributeKey<String> HOST = AttributeKey.stringKey("server.address");
  private static final AttributeKey<Long> PORT = AttributeKey.longKey("server.port");
  private static final AttributeKey<String> IP = AttributeKey.stringKey("network.peer.address");
  private static final AttributeKey<Long> IP_PORT = AttributeKey.longKey("network.peer.port");

  private NodeAddress() {}

  /** Returns the host and port. An IP address is also set as the network peer address. */
  static Attributes of(Address node) {
    AttributesBuilder attributes = Attributes.builder();
    // IPv6 addresses have brackets.
    String host = node.getHost().orElse("").replaceAll("[\\[\\]]", "");
    if (!host.isEmpty()) {
      put(HOST, host, PORT, node, attributes);
    }
    if (host.contains(":") || host.matches("\\d+(\\.\\d+){3}")) {
      put(IP, host, IP_PORT, node, attributes);
    }
    return attributes.build();
  }

  private static void put(
      AttributeKey<String> key,
      String host,
      AttributeKey<Long> portKey,
      Address node,
      AttributesBuilder attributes) {
    attributes.put(key, host);
    node.getPort().ifPresent(port -> attributes.put(portKey, (long) port));
  }
}
