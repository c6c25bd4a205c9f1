package io.meshspan.spring;

import io.meshspan.api.Meshspan;
import io.meshspan.api.core.Rejection;
import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.sdk.TracingStatus;
import io.meshspan.sdk.export.ExporterHealth;
import java.util.List;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/**
 * {@code /actuator/meshspan}: the state of the tracing pipeline. Not part of Actuator's health,
 * since an unavailable tracing backend must not take the application out of service.
 */
@Endpoint(id = "meshspan")
public final class MeshspanEndpoint {
  private final MeshspanSdk sdk;
  private final Meshspan meshspan;

  MeshspanEndpoint(MeshspanSdk sdk, Meshspan meshspan) {
    this.sdk = sdk;
    this.meshspan = meshspan;
  }

  /**
   * The state of the pipeline.
   *
   * @param status whether spans are exported
   * @param exporters the exporters' spans by state, and the last error of their backends
   * @param notKept the number of spans dropped by tail sampling
   * @param openSpans the number of open spans
   * @param rejections corrected or ignored values of typed spans, by reason
   */
  public record Pipeline(
      TracingStatus status,
      List<ExporterHealth> exporters,
      long notKept,
      long openSpans,
      Map<Rejection, Long> rejections) {}

  /** The cost is proportional to the number of queued spans. */
  @ReadOperation
  public Pipeline pipeline() {
    return new Pipeline(
        sdk.status(), sdk.health(), sdk.notKept(), sdk.inFlight(0).open(), meshspan.rejections());
  }
}
