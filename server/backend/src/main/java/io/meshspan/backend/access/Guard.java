package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.util.Optional;
import java.util.Set;

/** Checks every request to a port, except for health checks. */
public final class Guard implements DecoratingHttpServiceFunction {
  private static final Set<String> OPEN_ROUTES =
      Set.of("/health/live", "/health/ready", "/grpc.health.v1.Health/Check");

  private final Check check;

  private Guard(Check check) {
    this.check = check;
  }

  interface Check {
    /** Returns an error response, or empty when the request is allowed. */
    Optional<HttpResponse> check(ServiceRequestContext context, HttpRequest request);
  }

  /** The guard of a port for API clients. */
  public static Guard of(Access access, AllowedRoutes routes) {
    return new Guard(
        access
            .tokens()
            .<Check>map(tokens -> new BearerTokenFilter(tokens, routes))
            .orElseGet(() -> new HostHeaderFilter(access.hostNames())));
  }

  /** The guard of the page: browsers may send a session cookie instead of the token. */
  public static Guard ofPage(Access access, AllowedRoutes routes) {
    return new Guard(
        access
            .tokens()
            .<Check>map(
                tokens -> new PageLoginFilter(tokens, routes, access.certificate().isPresent()))
            .orElseGet(() -> new HostHeaderFilter(access.hostNames())));
  }

  @Override
  public HttpResponse serve(
      HttpService delegate, ServiceRequestContext context, HttpRequest request) throws Exception {
    // Not by path: on a port without these routes, another service would answer.
    if (OPEN_ROUTES.contains(context.config().route().patternString())) {
      return delegate.serve(context, request);
    }
    Optional<HttpResponse> error = check.check(context, request);
    return error.isPresent() ? error.get() : delegate.serve(context, request);
  }
}
