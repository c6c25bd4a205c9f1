package io.meshspan.backend;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.ShuttingDownException;
import com.linecorp.armeria.server.GracefulShutdown;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerMetrics;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.time.Duration;

/**
 * Shuts a server down gracefully only while it has requests. With a timeout above zero, Armeria
 * waits a second for each open HTTP/1 connection, even an idle one.
 */
final class PendingRequestsShutdown implements GracefulShutdown {
  private static final Duration QUIET_PERIOD = Duration.ofMillis(50);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private volatile Server server; // null until it is built

  void watch(Server built) {
    server = built;
  }

  @Override
  public Duration quietPeriod() {
    return QUIET_PERIOD;
  }

  @Override
  public Duration timeout() {
    if (server == null) {
      return TIMEOUT;
    }
    ServerMetrics metrics = server.config().serverMetrics();
    return metrics.pendingRequests() + metrics.activeRequests() == 0 ? Duration.ZERO : TIMEOUT;
  }

  @Override
  public Throwable toException(ServiceRequestContext context, HttpRequest request) {
    return ShuttingDownException.get();
  }
}
