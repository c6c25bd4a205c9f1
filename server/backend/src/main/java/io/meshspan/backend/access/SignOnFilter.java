package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Gives a request the rights of the person whom a proxy has authenticated. */
final class SignOnFilter {
  /** A query that begins just before its JWT expires may finish. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  private final SignOn signOn;
  private final AllowedRoutes routes;
  private final BearerTokenFilter bearer;
  private final HostHeaderFilter hosts;

  /** A proxy may pass on the same identity until its session ends, so a reload is not enough. */
  private final Optional<String> signIn;

  SignOnFilter(Access access, AllowedRoutes routes) {
    this.signOn = access.signOn().orElseThrow();
    this.routes = routes;
    this.bearer = new BearerTokenFilter(access.tokens().orElseThrow(), routes);
    this.hosts = new HostHeaderFilter(access.hostNames());
    this.signIn = signOn.logoutUrl().or(() -> Optional.of(access.basePath().prefix() + "/"));
  }

  /** A valid token wins, so that programs keep their rights behind the proxy. */
  boolean appliesTo(HttpRequest request) {
    return signOn.verifier().isPresentIn(request.headers()) && bearer.validToken(request).isEmpty();
  }

  /** Returns an error response, or empty when the request is allowed. May block. */
  Optional<HttpResponse> check(ServiceRequestContext context, HttpRequest request) {
    try {
      SignedInUser user =
          signOn.verifier().verify(request.headers(), context.remoteAddress().getAddress());
      Optional<HttpResponse> error =
          signOn.verifier().trustsAddresses() ? hosts.check(context, request) : Optional.empty();
      return error.or(() -> authorize(context, request, user));
    } catch (AccessException e) {
      return Optional.of(
          DeniedResponse.unauthenticated(
              request,
              "Sign-on refused: "
                  + e.getMessage()
                  + ". Sign in again. If that does not help, check the backend's --sso options.",
              signIn));
    }
  }

  private Optional<HttpResponse> authorize(
      ServiceRequestContext context, HttpRequest request, SignedInUser user) {
    Right needed = routes.rightFor(context.method(), context.config().route());
    Optional<Right> right =
        signOn.rightOf(user).filter(each -> each == Right.ALL || each == needed);
    if (right.isEmpty()) {
      String message =
          "%s may not %s: that needs a group from the backend's %s--sso-full-group. The proxy has sent %s."
              .formatted(
                  user.name(),
                  needed == Right.ALL ? "make changes" : "read",
                  needed == Right.ALL ? "" : "--sso-read-group or ",
                  describeGroups(user));
      return Optional.of(DeniedResponse.missingRight(request, message, signIn));
    }
    Authorizer.signIn(context, user, right.get());
    user.validFor()
        .ifPresent(
            time -> {
              // A stream would otherwise outlive its JWT.
              Future<?> end =
                  context
                      .eventLoop()
                      .schedule(
                          () -> context.cancel(), time.plus(GRACE).toSeconds(), TimeUnit.SECONDS);
              var unused = context.log().whenComplete().thenRun(() -> end.cancel(false));
            });
    return Optional.empty();
  }

  private static String describeGroups(SignedInUser user) {
    if (user.hasGroupsOverage()) {
      return "no groups, because the identity provider leaves them out if there are too many (an"
          + " overage). Assign application roles there, and set --sso-groups-claim roles";
    }
    return user.groups().isEmpty()
        ? "no groups"
        : "the groups " + String.join(", ", new TreeSet<>(user.groups()));
  }
}
