package io.meshspan.backend.access;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.joining;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.netty.util.AttributeKey;
import java.util.Optional;
import java.util.concurrent.Future;

/** Checks that a token has the right for a request, for as long as the request lasts. */
public final class Authorizer {
  private static final AttributeKey<Boolean> RESTRICTED =
      AttributeKey.valueOf(Authorizer.class, "restricted");
  private static final AttributeKey<SignedInUser> USER =
      AttributeKey.valueOf(Authorizer.class, "user");

  private final AccessTokens tokens;
  private final AllowedRoutes routes;

  Authorizer(AccessTokens tokens, AllowedRoutes routes) {
    this.tokens = tokens;
    this.routes = routes;
  }

  /** Whether the request lacks {@link Right#ALL}. False on a backend without tokens. */
  public static boolean isRestricted(ServiceRequestContext context) {
    return Boolean.TRUE.equals(context.attr(RESTRICTED));
  }

  /** The name of the person who has signed in; empty for a token. */
  public static Optional<String> userOf(ServiceRequestContext context) {
    return Optional.ofNullable(context.attr(USER)).map(SignedInUser::name);
  }

  static void signIn(ServiceRequestContext context, SignedInUser user, Right right) {
    context.setAttr(USER, user);
    context.setAttr(RESTRICTED, right != Right.ALL);
  }

  /**
   * Returns an error response, or empty when the request is allowed.
   *
   * @param login the path of the form for another token; empty if the token is not from there
   */
  Optional<HttpResponse> authorize(
      ServiceRequestContext context, AccessToken token, Optional<String> login) {
    Right needed = routes.rightFor(context.method(), context.config().route());
    if (!tokens.allows(token, needed)) {
      String allowed =
          tokens.rightsOf(token).stream().map(Right::description).collect(joining(", and "));
      String remedy = login.map(path -> "Open " + path + " and enter").orElse("Use");
      String message =
          "This token allows only %s. %s a token from the backend's %s."
              .formatted(allowed, remedy, flagsFor(needed));
      return Optional.of(DeniedResponse.missingRight(context.request(), message, login));
    }
    context.setAttr(RESTRICTED, !tokens.allows(token, Right.ALL));
    cancelOnceRevoked(context, token, needed);
    return Optional.empty();
  }

  private static String flagsFor(Right right) {
    return right == Right.ALL ? right.flag() : right.flag() + " or " + Right.ALL.flag();
  }

  // Streams and exports would otherwise outlive their token.
  private void cancelOnceRevoked(ServiceRequestContext context, AccessToken token, Right needed) {
    Runnable check =
        () -> {
          if (!tokens.allows(token, needed)) {
            context.cancel();
          }
        };
    long millis = AccessTokens.RELOAD_INTERVAL.toMillis();
    Future<?> checks =
        context.eventLoop().scheduleWithFixedDelay(check, millis, millis, MILLISECONDS);
    var unused = context.log().whenComplete().thenRun(() -> checks.cancel(false));
  }
}
