package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.util.Optional;

/** Requires the token in the {@code authorization} header or gRPC metadata. */
final class BearerTokenFilter implements Guard.Check {
  private static final String SCHEME = "Bearer ";

  private final AccessToken token;

  BearerTokenFilter(AccessToken token) {
    this.token = token;
  }

  @Override
  public Optional<HttpResponse> check(ServiceRequestContext context, HttpRequest request) {
    return hasToken(request) ? Optional.empty() : Optional.of(DeniedResponse.missingToken(request));
  }

  boolean hasToken(HttpRequest request) {
    String header = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
    return header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        && token.matches(header.substring(SCHEME.length()).strip());
  }
}
