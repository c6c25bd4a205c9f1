package io.meshspan.model.requests;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Names the operation of a span: its name without IDs. A server span that is named only by its HTTP
 * method gets a route from its path, until its service has too many. Thread-safe.
 */
public final class OperationNames {
  /** By precedence. Brave sends {@code http.path}, and Micrometer a path in {@code http.url}. */
  public static final List<String> KEYS =
      List.of("http.route", "url.path", "http.target", "http.path", "url.full", "http.url");

  /** Such a request gets no route: scanners would use up all of them. */
  public static final int NOT_FOUND = 404;

  private static final int MAX_ROUTES_OF_SERVICE = 200;
  private static final int MAX_ROUTES = 20_000;
  private static final int MAX_NAME = 200;

  /** What a servlet or a framework reports if one handler serves every path. */
  private static final List<String> CATCH_ALL = List.of("/*", "/**");

  /** From the span names that have no route to their method and a space. */
  private static final Map<String, String> METHODS = new HashMap<>();

  static {
    for (String method : List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")) {
      String lower = method.toLowerCase(Locale.ROOT);
      for (String name : List.of(method, lower, "HTTP " + method, "http " + lower)) {
        METHODS.put(name, method + " ");
        CATCH_ALL.forEach(route -> METHODS.put(name + " " + route, method + " "));
      }
    }
  }

  private final Map<String, Set<String>> routes = new ConcurrentHashMap<>();
  private final AtomicInteger routeCount = new AtomicInteger();

  public String of(Span span) {
    return lacksRoute(span.name())
        ? of(span.service(), span.name(), span.kind(), SpanFields.of(span))
        : withoutIds(span.name());
  }

  /** Reads {@link #KEYS} and the HTTP status, but only of a server span that lacks a route. */
  public String of(String service, String name, SpanKind kind, SpanFields fields) {
    if (kind != SpanKind.SERVER || !lacksRoute(name)) {
      return withoutIds(name);
    }
    String operation = "";
    for (int i = 0; i < KEYS.size() && operation.isEmpty(); i++) {
      operation = withRoute(name, fields.text(KEYS.get(i)));
    }
    return !operation.isEmpty()
            && StatusCodes.http(fields) != NOT_FOUND
            && admits(service, operation)
        ? operation
        : name;
  }

  private boolean admits(String service, String operation) {
    Set<String> known = routes.getOrDefault(service, Set.of());
    if (known.contains(operation)) {
      return true;
    } else if (known.size() >= MAX_ROUTES_OF_SERVICE || routeCount.get() >= MAX_ROUTES) {
      return false;
    } else if (routes
        .computeIfAbsent(service, any -> ConcurrentHashMap.newKeySet())
        .add(operation)) {
      routeCount.incrementAndGet();
    }
    return true;
  }

  /** The operations that a service's spans with this name have been given so far. */
  public List<String> routesOf(String service, String name) {
    return routes.getOrDefault(service, Set.of()).stream()
        .filter(it -> mayHaveRoute(name, it))
        .sorted()
        .toList();
  }

  /** Whether the name is only an HTTP method, such as {@code GET} or {@code GET /*}. */
  public static boolean lacksRoute(String name) {
    return METHODS.containsKey(name);
  }

  /** Whether a server span with this name can be given this operation. */
  public static boolean mayHaveRoute(String name, String operation) {
    return lacksRoute(name) && operation.startsWith(METHODS.get(name) + "/");
  }

  /** Combines a name that lacks a route with a path or a URL; "" if that has no path. */
  public static String withRoute(String name, String url) {
    int start = url.startsWith("/") ? 0 : url.indexOf('/', url.indexOf("://") + 3);
    int end = 0;
    while (end < url.length() && "?#;".indexOf(url.charAt(end)) < 0) {
      end++;
    }
    return start < 0 || start >= end || CATCH_ALL.contains(url)
        ? ""
        : withoutIds(METHODS.get(name) + url.substring(start, end), true);
  }

  /** Replaces IDs by {@code {id}}. Some instrumentations put the path into the span's name. */
  public static String withoutIds(String name) {
    return withoutIds(name, false);
  }

  private static String withoutIds(String name, boolean isPath) {
    StringBuilder result = null;
    int copied = 0;
    for (int from = name.indexOf('/') + 1; from > 0; from = name.indexOf('/', from) + 1) {
      int to = from;
      int digits = 0;
      boolean isWord = true;
      boolean isData = false;
      for (; to < name.length() && name.charAt(to) != '/' && name.charAt(to) != '?'; to++) {
        char c = name.charAt(to);
        digits += c >= '0' && c <= '9' ? 1 : 0;
        isWord &= Character.isLetterOrDigit(c) || c == '-' || c == '_';
        isData |= c == '@' || c == '%' || c == '=';
      }
      // A name that an instrumentation has chosen needs more evidence, as Sha256Sum shows.
      if ((digits > 0 && digits == to - from)
          || (isWord && digits >= 2 && to - from >= 16)
          || (isPath && (isData || digits >= 3 || to - from >= 40))) {
        result = result == null ? new StringBuilder() : result;
        result.append(name, copied, from).append("{id}");
        copied = to;
      }
    }
    String all = result == null ? name : result.append(name, copied, name.length()).toString();
    return all.length() <= MAX_NAME + 1
        ? all
        : all.substring(0, all.offsetByCodePoints(MAX_NAME + 1, -1)) + "…";
  }
}
