package io.meshspan.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.transport.ReceiverContext;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Objects;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.ClassUtils;

/**
 * An incoming HTTP request of a servlet container or of WebFlux.
 *
 * @param port -1 if it is the scheme's default
 * @param contextPath the servlet context's path or WebFlux's base path; may be empty
 * @param query null if absent, like the following texts
 */
record ServerRequest(
    String method,
    String scheme,
    String host,
    int port,
    int localPort,
    String contextPath,
    String pathInApplication,
    String query,
    String clientAddress,
    String userAgent,
    String protocolVersion) {
  private static final boolean HAS_SERVLET = isPresent("jakarta.servlet.http.HttpServletRequest");
  private static final boolean HAS_REACTIVE =
      isPresent("org.springframework.http.server.reactive.ServerHttpRequest");

  private static boolean isPresent(String type) {
    return ClassUtils.isPresent(type, ServerRequest.class.getClassLoader());
  }

  /** Returns null for any other observation. */
  static ServerRequest of(Observation.Context context) {
    Object carrier = context instanceof ReceiverContext<?> receiver ? receiver.getCarrier() : null;
    ServerRequest request = HAS_SERVLET ? Servlet.read(carrier) : null;
    return request == null && HAS_REACTIVE ? Reactive.read(carrier) : request;
  }

  /** A separate class, since the application may lack the servlet API. */
  private static final class Servlet {
    private static final String HTTP = "HTTP/";

    static ServerRequest read(Object carrier) {
      if (!(carrier instanceof HttpServletRequest request)) {
        return null;
      }
      String protocol = request.getProtocol();
      return new ServerRequest(
          request.getMethod(),
          request.getScheme(),
          request.getServerName(),
          request.getServerPort(),
          request.getLocalPort(),
          request.getServletContext().getContextPath(), // a client can vary the request's
          request.getServletPath() + Objects.toString(request.getPathInfo(), ""),
          request.getQueryString(),
          request.getRemoteAddr(),
          request.getHeader("User-Agent"),
          protocol.startsWith(HTTP) ? protocol.substring(HTTP.length()).replace("2.0", "2") : null);
    }
  }

  /** A separate class, since the application may lack Spring's web module. */
  private static final class Reactive {
    static ServerRequest read(Object carrier) {
      if (!(carrier instanceof ServerHttpRequest request)) {
        return null;
      }
      URI uri = request.getURI();
      InetSocketAddress local = request.getLocalAddress();
      InetSocketAddress client = request.getRemoteAddress();
      return new ServerRequest(
          request.getMethod().name(),
          uri.getScheme(),
          uri.getHost(),
          uri.getPort(),
          local == null ? -1 : local.getPort(),
          request.getPath().contextPath().value(),
          request.getPath().pathWithinApplication().value(),
          uri.getRawQuery(),
          client == null ? null : client.getHostString(),
          request.getHeaders().getFirst("User-Agent"),
          null);
    }
  }
}
