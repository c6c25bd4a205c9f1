package io.meshspan.backend.metrics;

import com.linecorp.armeria.common.logging.RequestLog;
import com.linecorp.armeria.server.Route;
import com.linecorp.armeria.server.RoutePathType;
import com.linecorp.armeria.server.ServiceRequestContext;
import com.linecorp.armeria.server.logging.AccessLogWriter;
import io.prometheus.metrics.core.metrics.Histogram;

/** Measures the queries of one port by path and outcome. */
final class QueryLatency implements AccessLogWriter {
  private static final double NANOS_PER_SECOND = 1e9;

  private final Histogram durations;
  private final String port;

  QueryLatency(Histogram durations, String port) {
    this.durations = durations;
    this.port = port;
  }

  @Override
  public void log(RequestLog log) {
    Route route = ((ServiceRequestContext) log.context()).config().route();
    // Prefix routes serve files of the page and unknown paths.
    if (route.pathType() != RoutePathType.PREFIX) {
      durations
          .labelValues(port, route.patternString(), outcome(log))
          .observe(log.totalDurationNanos() / NANOS_PER_SECOND);
    }
  }

  /** gRPC has its status in the trailers; its HTTP status is always 200. */
  private static String outcome(RequestLog log) {
    if (log.responseCause() != null) {
      return "aborted";
    }
    String grpc =
        log.responseTrailers().get("grpc-status", log.responseHeaders().get("grpc-status", "0"));
    return switch (log.responseHeaders().status().codeClass()) {
      case SERVER_ERROR -> "failed";
      case CLIENT_ERROR -> "refused";
      default ->
          switch (grpc) {
            case "0" -> "ok";
            // INVALID_ARGUMENT, NOT_FOUND, PERMISSION_DENIED, UNIMPLEMENTED, UNAUTHENTICATED
            case "3", "5", "7", "12", "16" -> "refused";
            default -> "failed";
          };
    };
  }
}
