package io.meshspan.instrumentation.spiffe;

import io.meshspan.api.Meshspan;
import io.spiffe.workloadapi.WorkloadApiClient;
import io.spiffe.workloadapi.X509Source;

/**
 * Traces SVIDs and mTLS handshakes of a workload.
 *
 * <pre>{@code
 * SpiffeTracing tracing = SpiffeTracing.of(Meshspan.global(), "node-1");
 * WorkloadApiClient client = tracing.traced(DefaultWorkloadApiClient.newClient());
 * X509Source source = DefaultX509Source.newSource(
 *     X509SourceOptions.builder().workloadApiClient(client).build());
 * MutualTls tls = tracing.mutualTls(source);
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public final class SpiffeTracing {
  private final Meshspan meshspan;
  private final String nodeId;

  private SpiffeTracing(Meshspan meshspan, String nodeId) {
    this.meshspan = meshspan;
    this.nodeId = nodeId;
  }

  /** Creates an instance for a node of the mesh. */
  public static SpiffeTracing of(Meshspan meshspan, String nodeId) {
    return new SpiffeTracing(meshspan, nodeId);
  }

  /**
   * Wraps a client: the first X.509-SVID is recorded as a {@code spiffe.svid_fetch} span, and each
   * one with another serial number as {@code spiffe.svid_renewal}. JWT-SVIDs and bundles are not
   * traced.
   */
  public WorkloadApiClient traced(WorkloadApiClient client) {
    return new TracedWorkloadApi(client, new SvidSpanRecorder(meshspan.spiffe(), nodeId));
  }

  /** Mutual TLS with the source's current SVID. Each handshake is recorded as a span. */
  public MutualTls mutualTls(X509Source source) {
    return new MutualTls(source, meshspan.spiffe());
  }
}
