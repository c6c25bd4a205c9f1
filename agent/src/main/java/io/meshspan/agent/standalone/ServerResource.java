package io.meshspan.agent.standalone;

import io.meshspan.instrumentation.common.server.ServerIdentity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Describes a server to the SDK. The user's settings take precedence, except for the node's id:
 * peers name a node by its number, and another id would split it into two nodes.
 */
record ServerResource(ServerIdentity identity, Optional<String> version) {
  private static final String NODE_ID = "meshspan.node.id";
  private static final String ATTRIBUTES = "otel.resource.attributes";
  private static final Pattern NODE_ID_ATTRIBUTE =
      Pattern.compile("(?<=^|,)\\s*mesh\\.node\\.id\\s*=[^,]*");

  /** Resource attributes that the user may override. */
  Map<String, String> attributes() {
    Map<String, String> attributes = new HashMap<>();
    attributes.put("service.name", identity.system());
    version.ifPresent(number -> attributes.put("service.version", number));
    String cluster = identity.clusterName();
    if (!cluster.isEmpty()) {
      attributes.put("service.namespace", identity.system() + "-" + cluster);
    }
    return attributes;
  }

  /** Settings that override the user's. */
  Map<String, String> settings() {
    String attributes =
        NODE_ID_ATTRIBUTE
            .matcher(AgentProperties.setting(ATTRIBUTES))
            .replaceAll("mesh.node.id=" + identity.name());
    return Map.of(NODE_ID, identity.name(), ATTRIBUTES, attributes);
  }

  /** Whether the user has set another id. */
  boolean overridesNodeId() {
    return settings().entrySet().stream()
        .anyMatch(
            own -> {
              String given = AgentProperties.setting(own.getKey());
              return !given.isEmpty() && !given.equals(own.getValue());
            });
  }
}
