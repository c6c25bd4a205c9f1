package io.meshspan.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import java.util.function.Supplier;
import org.springframework.http.server.observation.ServerRequestObservationContext;

/**
 * Remembers the route that a servlet request matched first. An asynchronous request that fails ends
 * after its error page, whose route Spring records instead.
 */
final class ServletRouteHandler implements ObservationHandler<ServerRequestObservationContext> {
  /** Stored in the observation's context. */
  record FirstRoute(String pattern, Supplier<String> current) {
    boolean isReplaced() {
      return !pattern.equals(current.get());
    }
  }

  @Override
  public boolean supportsContext(Observation.Context context) {
    return context instanceof ServerRequestObservationContext;
  }

  @Override
  public void onScopeClosed(ServerRequestObservationContext context) {
    String pattern = context.getPathPattern();
    if (pattern != null && !context.containsKey(FirstRoute.class)) {
      context.put(FirstRoute.class, new FirstRoute(pattern, context::getPathPattern));
    }
  }
}
