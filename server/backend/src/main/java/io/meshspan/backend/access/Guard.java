package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Checks every request to a port, except for health checks. */
public final class Guard implements DecoratingHttpServiceFunction {
  private static final Set<String> OPEN_ROUTES =
      Set.of("/health/live", "/health/ready", "/grpc.health.v1.Health/Check");

  private final Check check;

  private final Optional<SignOnFilter> signOn;
  private final Set<String> openRoutes;

  private Guard(Check check, Optional<SignOnFilter> signOn, Set<String> openRoutes) {
    this.signOn = signOn;
    this.openRoutes = openRoutes;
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
            .orElseGet(() -> new HostHeaderFilter(access.hostNames())),
        Optional.empty(),
        OPEN_ROUTES);
  }

  /**
   * The guard of the page: browsers may send a session cookie, or a proxy their identity, instead
   * of a token.
   */
  public static Guard ofPage(Access access, AllowedRoutes routes) {
    AllowedRoutes all = routes.alsoUnder(access.basePath());
    return new Guard(
        access
            .tokens()
            .<Check>map(tokens -> new PageLoginFilter(access, all))
            .orElseGet(() -> new HostHeaderFilter(access.hostNames())),
        access.signOn().map(any -> new SignOnFilter(access, all)),
        access.basePath().withCopies(OPEN_ROUTES));
  }

  @Override
  public HttpResponse serve(
      HttpService delegate, ServiceRequestContext context, HttpRequest request) throws Exception {
    // Not by path: on a port without these routes, another service would answer.
    if (openRoutes.contains(context.config().route().patternString())) {
      return delegate.serve(context, request);
    }
    if (signOn.isPresent() && signOn.get().appliesTo(request)) {
      return HttpResponse.of(
          CompletableFuture.supplyAsync(
                  () -> signOn.get().check(context, request), context.blockingTaskExecutor())
              .thenApplyAsync(
                  error -> error.orElseGet(() -> serveLater(delegate, context, request)),
                  context.eventLoop()));
    }
    Optional<HttpResponse> error = check.check(context, request);
    return error.isPresent() ? error.get() : delegate.serve(context, request);
  }

  private static HttpResponse serveLater(
      HttpService delegate, ServiceRequestContext context, HttpRequest request) {
    try {
      return delegate.serve(context, request);
    } catch (Exception e) {
      return HttpResponse.ofFailure(e);
    }
  }
}
