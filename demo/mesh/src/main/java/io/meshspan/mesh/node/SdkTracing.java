package io.meshspan.mesh.node;

import io.meshspan.sdk.MeshspanSdk;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Starts Meshspan's SDK. No other class of the mesh may refer to the SDK or to OpenTelemetry's, so
 * that a node can start without them.
 */
final class SdkTracing {
  private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(2);

  private SdkTracing() {}

  /** Environment variables ({@code OTEL_*}) override the options. */
  static NodeTracing start(NodeOptions options, Supplier<Duration> clockOffset) {
    MeshspanSdk sdk =
        MeshspanSdk.builder()
            .serviceName(options.self().toString())
            .nodeId(options.self().toString())
            .endpoint(options.otlp())
            .settings(Map.of("meshspan.node.lifecycle", "off")) // the node records its own
            .clockOffset(clockOffset)
            .shutdownLimit(SHUTDOWN_LIMIT)
            .atExit(MeshspanSdk.AtExit.NOTHING)
            .start();
    return new NodeTracing(sdk.meshspan(), sdk.openTelemetry(), sdk::close);
  }
}
