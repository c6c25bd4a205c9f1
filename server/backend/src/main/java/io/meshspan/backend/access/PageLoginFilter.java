package io.meshspan.backend.access;

import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.access.LoginPage.Attempt;
import io.meshspan.backend.http.BasePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Requires a token in a header, or a session cookie that a browser gets from the login form. The
 * token is never part of a URL, which histories, proxies and logs would record.
 */
final class PageLoginFilter implements Guard.Check {
  private static final Set<String> POSTED_CONTROLS =
      Set.of("/api/meshspan/silences", "/api/meshspan/forget", "/api/meshspan/accept");

  /** Shows the form even during a session, to change to a token with more rights. */
  private static final String LOGIN_PATH = "/login";

  private final AccessTokens tokens;
  private final Authorizer authorizer;
  private final BearerTokenFilter bearer;
  private final boolean usesTls;
  private final BasePath base;
  private final Attempt firstAttempt;
  private final Optional<String> proxySignIn;

  PageLoginFilter(Access access, AllowedRoutes routes) {
    this.tokens = access.tokens().orElseThrow();
    this.authorizer = new Authorizer(tokens, routes);
    this.bearer = new BearerTokenFilter(tokens, routes);
    this.usesTls = access.certificate().isPresent();
    this.base = access.basePath();
    this.firstAttempt = access.signOn().isPresent() ? Attempt.WITHOUT_IDENTITY : Attempt.FIRST;
    this.proxySignIn = access.signOn().flatMap(SignOn::logoutUrl);
  }

  @Override
  public Optional<HttpResponse> check(ServiceRequestContext context, HttpRequest request) {
    if (bearer.validToken(request).isPresent()) {
      return bearer.check(context, request);
    }
    List<AccessToken> sessions = sessions(context, request);
    Optional<AccessToken> session = sessions.stream().filter(tokens::isValid).findFirst();
    if (session.isPresent()) {
      return authorizer.authorize(context, session.get(), Optional.of(base.prefix() + LOGIN_PATH));
    }
    if (isSubmittedForm(request)) {
      return Optional.of(
          HttpResponse.of(request.aggregate().thenApply(form -> logIn(context, form))));
    }
    if (request.method() == HttpMethod.GET && RefusalPage.isWantedBy(request)) {
      Attempt attempt = sessions.isEmpty() ? firstAttempt : Attempt.AFTER_REVOKED_TOKEN;
      return Optional.of(LoginPage.response(attempt, proxySignIn));
    }
    return Optional.of(
        sessions.isEmpty()
            ? DeniedResponse.missingToken(request)
            : DeniedResponse.endedSession(request));
  }

  private List<AccessToken> sessions(ServiceRequestContext context, HttpRequest request) {
    if (base.strip(context.path()).equals(LOGIN_PATH) || !acceptsCookie(context, request)) {
      return List.of();
    }
    return request.headers().cookies().stream()
        .filter(cookie -> cookie.name().equals(cookieName(context)))
        .map(cookie -> AccessToken.ofSession(cookie.value()))
        .toList();
  }

  // The cookie does not authorize all writes: browsers also send it with forms from other ports.
  private boolean acceptsCookie(ServiceRequestContext context, HttpRequest request) {
    boolean isFile =
        base.strip(context.path()).startsWith("/api/meshspan/file/"); // posted, but not stored
    boolean isRead = request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD;
    return isRead || isFile || isControl(context, request);
  }

  // A page of another origin can send neither JSON nor DELETE: that needs a preflight.
  private boolean isControl(ServiceRequestContext context, HttpRequest request) {
    if (request.method() == HttpMethod.DELETE) {
      return base.strip(context.path()).startsWith("/api/meshspan/silences/");
    }
    return POSTED_CONTROLS.contains(base.strip(context.path()))
        && request.contentType() != null
        && request.contentType().is(MediaType.JSON);
  }

  // Cookies are shared by all ports of a host, so each backend needs its own name.
  private static String cookieName(ServiceRequestContext context) {
    return "meshspan-" + context.localAddress().getPort();
  }

  private static boolean isSubmittedForm(HttpRequest request) {
    return request.method() == HttpMethod.POST
        && request.contentType() != null
        && request.contentType().is(MediaType.FORM_DATA);
  }

  private HttpResponse logIn(ServiceRequestContext context, AggregatedHttpRequest form) {
    String candidate = QueryParams.fromQueryString(form.contentUtf8()).get("token", "").strip();
    Optional<AccessToken> token = AccessToken.parse(candidate).filter(tokens::isValid);
    if (token.isEmpty()) {
      return LoginPage.response(Attempt.AFTER_WRONG_TOKEN, proxySignIn);
    }
    if (!tokens.allows(token.get(), Right.READ)) {
      return LoginPage.response(Attempt.AFTER_SENDING_TOKEN, proxySignIn);
    }
    String path = base.strip(context.path());
    String query = context.query() == null ? "" : "?" + context.query();
    String target = base.prefix() + (path.equals(LOGIN_PATH) ? "/" : localPath(path + query));
    Cookie cookie =
        Cookie.secureBuilder(cookieName(context), AccessToken.session(candidate))
            .secure(usesTls)
            .sameSite("Strict")
            .path(base.prefix().isEmpty() ? "/" : base.prefix())
            .build();
    return HttpResponse.of(
        ResponseHeaders.builder(HttpStatus.SEE_OTHER)
            .set(HttpHeaderNames.LOCATION, target)
            .set(HttpHeaderNames.SET_COOKIE, cookie.toSetCookieHeader())
            .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
            .build());
  }

  // A path that starts with two slashes would redirect to another host.
  private static String localPath(String path) {
    return path.matches("/(?![/\\\\]).*") ? path : "/";
  }
}
