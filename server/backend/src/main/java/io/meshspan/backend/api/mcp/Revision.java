package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.stream.Stream;

/** The supported revisions of the protocol, newest first. */
enum Revision {
  V2026_07_28,
  V2025_11_25,
  V2025_06_18,
  V2025_03_26,
  V2024_11_05;

  /** The revision of a request that names none. */
  static final Revision DEFAULT = V2025_03_26;

  /** Throws {@link RpcException} with the supported revisions if this one is unknown. */
  static Revision of(String version) {
    return find(version).orElseThrow(() -> unsupported(version));
  }

  /** The answer to {@code initialize}: the client's revision, or the newest with a handshake. */
  static Revision negotiate(String version) {
    return find(version).filter(Revision::hasHandshake).orElse(V2025_11_25);
  }

  private static Optional<Revision> find(String version) {
    return Stream.of(values()).filter(each -> each.version().equals(version)).findFirst();
  }

  private static RpcException unsupported(String version) {
    ObjectNode data = JsonNodeFactory.instance.objectNode().put("requested", version);
    return new RpcException(
        RpcException.UNSUPPORTED_VERSION,
        "unsupported protocol version \"" + version + "\"; use one of " + versions(),
        data.set("supported", versions()));
  }

  static ArrayNode versions() {
    ArrayNode versions = JsonNodeFactory.instance.arrayNode();
    Stream.of(values()).forEach(each -> versions.add(each.version()));
    return versions;
  }

  /** Such as {@code 2026-07-28}. */
  String version() {
    return name().substring(1).replace('_', '-');
  }

  /** Whether clients begin with {@code initialize}. Otherwise each request has {@code _meta}. */
  boolean hasHandshake() {
    return compareTo(V2025_11_25) >= 0;
  }

  boolean hasBatches() {
    return compareTo(V2025_03_26) >= 0;
  }
}
