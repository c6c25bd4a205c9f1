package io.meshspan.instrumentation.pekko;

import io.meshspan.api.Meshspan;
import java.util.Objects;
import org.apache.pekko.actor.setup.Setup;

/**
 * Configures the tracing of an actor system. By default, the process's global OpenTelemetry is
 * used, and the node ID is the system's host and port.
 *
 * <pre>{@code
 * ActorSystemSetup.create(
 *     BootstrapSetup.create(config), PekkoTracingSetup.of(meshspan, "node-1"))
 * }</pre>
 */
public final class PekkoTracingSetup extends Setup {
  private final Meshspan meshspan;
  private final String nodeId;

  private PekkoTracingSetup(Meshspan meshspan, String nodeId) {
    this.meshspan = meshspan;
    this.nodeId = nodeId;
  }

  /**
   * Creates a setup for an {@code ActorSystemSetup}.
   *
   * @param nodeId the node ID in this system's spans. Other members name this node by its address,
   *     or by this ID if {@code pekko.cluster.roles} contains {@code node-id-<nodeId>}.
   */
  public static PekkoTracingSetup of(Meshspan meshspan, String nodeId) {
    return new PekkoTracingSetup(
        Objects.requireNonNull(meshspan, "meshspan"), Objects.requireNonNull(nodeId, "nodeId"));
  }

  Meshspan meshspan() {
    return meshspan;
  }

  String nodeId() {
    return nodeId;
  }
}
