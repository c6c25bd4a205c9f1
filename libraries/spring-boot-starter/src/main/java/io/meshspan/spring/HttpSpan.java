package io.meshspan.spring;

import io.meshspan.spring.ServletRouteHandler.FirstRoute;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives the span of a finished HTTP observation the name, attributes and status of OpenTelemetry's
 * conventions. The observation's key values stay as they are, since metrics use them.
 */
final class HttpSpan {
  /** Spring's values for requests without a route. */
  private static final Set<String> NO_ROUTE = Set.of("none", "UNKNOWN", "NOT_FOUND", "REDIRECTION");

  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH");

  /** Spring's wrappers of a client's I/O errors, which say less than their causes. */
  private static final Set<String> WRAPPERS =
      Set.of(
          "org.springframework.web.client.ResourceAccessException",
          "org.springframework.web.reactive.function.client.WebClientRequestException");

  /** Unlike {@code java.net.URI}, this accepts host names with underscores. */
  private static final Pattern ORIGIN =
      Pattern.compile("([^:/]+)://(?:[^/?#]*@)?(\\[[^]]*]|[^:/?#]+)(?::([0-9]{1,5}))?");

  private static final Pattern STATUS = Pattern.compile("[1-9][0-9]{2}");

  private final Observation.Context context;
  private final Span span;

  HttpSpan(Observation.Context context, Span span) {
    this.context = context;
    this.span = span;
  }

  /** Whether the keys are those of Spring's default convention, or of its OpenTelemetry one. */
  boolean isHttp() {
    return method() != null && route() != null;
  }

  void describeServer() {
    String route = NO_ROUTE.contains(route()) ? null : route().equals("root") ? "/" : route();
    ServerRequest request = ServerRequest.of(context);
    if (request != null) {
      route = route == null ? null : request.contextPath() + route;
      describe(request);
    }
    span.setAttribute("http.route", route);
    span.setAttribute("url.path", value("http.url"));
    describeMethod(route);
    int status = status();
    if (status / 100 == 4) { // the client's mistake, even if an exception reported it
      span.setAttribute("http.response.status_code", status);
      if (span instanceof SanitizingSpan sanitizing) {
        sanitizing.clearError();
      }
    } else {
      describeResult(status);
    }
  }

  private void describe(ServerRequest request) {
    span.setAttribute("url.scheme", request.scheme());
    describeServerAddress(request.scheme(), request.host(), request.port());
    if (request.query() != null) {
      span.setAttribute("url.query", UrlRedactor.redact("?" + request.query()).substring(1));
    }
    if (!METHODS.contains(request.method())) {
      span.setAttribute("http.request.method_original", request.method());
    }
    span.setAttribute("client.address", request.clientAddress());
    span.setAttribute("user_agent.original", request.userAgent());
    span.setAttribute("network.protocol.version", request.protocolVersion());
  }

  void describeClient() {
    String url = value("http.url");
    Matcher origin = ORIGIN.matcher(url == null ? "" : url);
    if (origin.lookingAt()) {
      span.setAttribute("url.full", UrlRedactor.redact(url));
      int port = origin.group(3) == null ? -1 : Integer.parseInt(origin.group(3));
      describeServerAddress(origin.group(1), origin.group(2), port);
    }
    String template = UrlTemplate.of(route());
    span.setAttribute("url.template", template);
    describeMethod(template);
    describeResult(status());
  }

  private void describeServerAddress(String scheme, String host, int port) {
    if (host == null) {
      return;
    }
    span.setAttribute("server.address", host.replace("[", "").replace("]", ""));
    if (port >= 0) {
      span.setAttribute("server.port", port);
    } else if ("http".equalsIgnoreCase(scheme) || "https".equalsIgnoreCase(scheme)) {
      span.setAttribute("server.port", "http".equalsIgnoreCase(scheme) ? 80 : 443);
    }
  }

  private void describeMethod(String target) {
    boolean isKnown = METHODS.contains(method());
    span.setAttribute("http.request.method", isKnown ? method() : "_OTHER");
    String name = context.getContextualName();
    if (name == null || name.regionMatches(true, 0, "http ", 0, 5)) { // not the application's own
      context.setContextualName(
          (isKnown ? method() : "HTTP") + (target == null ? "" : " " + target));
    }
  }

  /** Spring has already set the status of a span with an exception, with its message. */
  private void describeResult(int status) {
    Throwable error = context.getError();
    if (status > 0) {
      span.setAttribute("http.response.status_code", status);
    }
    if (status >= 400) {
      span.setAttribute("error.type", Integer.toString(status));
      if (error == null) {
        span.setStatus(StatusCode.ERROR);
      }
    } else if (error != null) {
      boolean isWrapper = error.getCause() != null && WRAPPERS.contains(error.getClass().getName());
      span.setAttribute("error.type", (isWrapper ? error.getCause() : error).getClass().getName());
    }
  }

  private String method() {
    return value("method", "http.request.method");
  }

  private String route() {
    FirstRoute first = context.get(FirstRoute.class);
    return first != null && first.isReplaced() ? first.pattern() : value("uri", "http.route");
  }

  /** Returns 0 without a response, for which Spring records a word. */
  private int status() {
    String status = value("status", "http.response.status_code");
    return status != null && STATUS.matcher(status).matches() ? Integer.parseInt(status) : 0;
  }

  private String value(String key, String alternative) {
    String value = value(key);
    return value == null ? value(alternative) : value;
  }

  private String value(String key) {
    KeyValue low = context.getLowCardinalityKeyValue(key);
    KeyValue found = low == null ? context.getHighCardinalityKeyValue(key) : low;
    return found == null ? null : found.getValue();
  }
}
