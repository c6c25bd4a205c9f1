package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.util.Optional;

/** Requires a token with the route's right in the {@code authorization} header or gRPC metadata. */
final class BearerTokenFilter implements Guard.Check {
  private static final String SCHEME = "Bearer ";

  private final AccessTokens tokens;
  private final Authorizer authorizer;

  BearerTokenFilter(AccessTokens tokens, AllowedRoutes routes) {
    this.tokens = tokens;
    this.authorizer = new Authorizer(tokens, routes);
  }

  @Override
  public Optional<HttpResponse> check(ServiceRequestContext context, HttpRequest request) {
    Optional<AccessToken> token = validToken(request);
    if (token.isEmpty()) {
      return Optional.of(DeniedResponse.missingToken(request));
    }
    return authorizer.authorize(context, token.get(), Optional.empty());
  }

  Optional<AccessToken> validToken(HttpRequest request) {
    String header = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
    return header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        ? AccessToken.parse(header.substring(SCHEME.length()).strip()).filter(tokens::isValid)
        : Optional.empty();
  }
}
