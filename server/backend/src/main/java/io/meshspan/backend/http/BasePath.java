package io.meshspan.backend.http;

import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceConfig;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The path prefix under which browsers open the web UI. A proxy may strip it or not, so each route
 * answers both ways.
 *
 * @param prefix such as {@code /tracing}, or ""; a trailing slash is dropped
 */
public record BasePath(String prefix) {
  public static final BasePath ROOT = new BasePath("");

  /** Throws {@link IllegalArgumentException} with a message for the user. */
  public BasePath {
    prefix = prefix.replaceAll("/+$", "");
    if (!prefix.matches("(/[\\w-]+)*")) {
      throw new IllegalArgumentException(
          "write a path such as /tracing, of letters, digits, - and _");
    }
    if (prefix.matches("/(api|health|lib|login|mcp|page)(/.*)?")) {
      throw new IllegalArgumentException(
          "the backend has routes of its own below "
              + prefix
              + "; choose another, such as /tracing");
    }
  }

  /** A path without the prefix. */
  public String strip(String path) {
    if (path.equals(prefix)) {
      return "/";
    }
    return path.startsWith(prefix + "/") ? path.substring(prefix.length()) : path;
  }

  /** The patterns of routes, with and without the prefix. */
  public Set<String> withCopies(Set<String> patterns) {
    return patterns.stream()
        .flatMap(each -> Stream.of(each, prefix + each))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Adds a prefixed copy of each route that a builder has so far. */
  public void copyRoutes(ServerBuilder builder) {
    if (prefix.isEmpty()) {
      return;
    }
    // Only a server lists its routes. This one never starts, so it holds nothing.
    for (ServiceConfig each : builder.build().serviceConfigs()) {
      builder
          .route()
          .addRoute(each.route().withPrefix(prefix))
          .maxRequestLength(each.maxRequestLength())
          .requestTimeoutMillis(each.requestTimeoutMillis())
          .build(each.service());
    }
  }
}
