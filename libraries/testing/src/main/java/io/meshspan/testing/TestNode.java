package io.meshspan.testing;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.resources.Resource;
import java.util.function.Function;

/**
 * A node of a cluster in one JVM. Its spans name it, and each start begins a new process. Get it
 * from {@link MeshspanExtension#node}. Thread-safe.
 */
public final class TestNode {
  private final String id;
  private final Function<Resource, OpenTelemetry> sdks;
  private int starts;

  /** Null unless it runs. */
  private Meshspan process;

  TestNode(String id, Function<Resource, OpenTelemetry> sdks) {
    this.id = id;
    this.sdks = sdks;
  }

  /**
   * Records the start of a new process. If the last one was not stopped, it has crashed.
   *
   * @return the typed API for the new process
   */
  public synchronized Meshspan start() {
    process =
        Meshspan.of(
            sdks.apply(
                Resource.getDefault().toBuilder()
                    .put("mesh.node.id", id)
                    .put("service.instance.id", id + "#" + ++starts)
                    .build()));
    process.mesh().nodeStart(id).close();
    return process;
  }

  /**
   * Records that the node has stopped, so that its last values need not agree with the others'.
   *
   * @throws IllegalStateException if it does not run
   */
  public synchronized void stop() {
    if (process == null) {
      throw new IllegalStateException(id + " does not run. Call start() first.");
    }
    process.mesh().nodeStop(id).close();
    process = null;
  }
}
