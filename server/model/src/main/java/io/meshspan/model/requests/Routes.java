package io.meshspan.model.requests;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The most used routes of each service, such as {@code GET /users/{name}}. Thread-safe. */
final class Routes {
  /** Replaces a segment that has many values. Never the first: scanners try thousands there. */
  static final String NAME = "{name}";

  /** Resources follow such a prefix, as they do the root, however many there are. */
  private static final Pattern BASE_PATH = Pattern.compile("(?i)(.*/)(api|rest|v\\d+)/");

  private static final int MAX_VALUES = 50;
  private static final int MAX_OF_SERVICE = 200;
  private static final int MAX_OF_ALL = 20_000;

  private final Map<String, Service> services = new HashMap<>();
  private int size;

  /** The maps count the requests that were not rejected. */
  private static final class Service {
    final Map<String, Long> routes = new HashMap<>();
    final Map<String, Long> candidates = new HashMap<>();

    /** The paths that a name follows, such as {@code /users/}. */
    final Set<String> collections = new HashSet<>();
  }

  synchronized List<String> of(String service) {
    return List.copyOf(services.getOrDefault(service, new Service()).routes.keySet());
  }

  /**
   * Counts a request, and returns its route. Empty if the service has too many.
   *
   * @param isPath false for a template, which has no names
   */
  synchronized Optional<String> add(String service, String given, boolean isValid, boolean isPath) {
    Service known =
        size < MAX_OF_ALL
            ? services.computeIfAbsent(service, any -> new Service())
            : services.get(service);
    if (known == null) {
      return Optional.empty();
    }
    String route = withNames(given, known.collections);
    long count = isValid ? 1 : 0;
    if (known.routes.computeIfPresent(route, (any, sum) -> sum + count) != null) {
      return Optional.of(route);
    }
    long requests = known.candidates.merge(route, count, Long::sum);
    if (isPath && isValid && findsCollection(route, known)) {
      return add(service, given, true, true);
    } else if (known.candidates.size() > MAX_OF_SERVICE) {
      known.candidates.clear();
      known.routes.replaceAll((any, sum) -> (sum + 1) / 2); // so that unused routes expire
    }
    if (known.routes.isEmpty() || (known.routes.size() < MAX_OF_SERVICE && size < MAX_OF_ALL)) {
      size++;
    } else {
      var rarest = Collections.min(known.routes.entrySet(), Map.Entry.comparingByValue());
      if (requests <= 2 * rarest.getValue()) { // similar routes must not take turns
        return Optional.empty();
      }
      known.routes.remove(rarest.getKey());
    }
    known.candidates.remove(route);
    known.routes.put(route, requests);
    return Optional.of(route);
  }

  private boolean findsCollection(String route, Service known) {
    String path = pathOf(route);
    for (int at = path.indexOf('/', 1);
        at > 0 && size < MAX_OF_ALL;
        at = path.indexOf('/', at + 1)) {
      String prefix = path.substring(0, at + 1);
      long values =
          Stream.concat(known.routes.entrySet().stream(), known.candidates.entrySet().stream())
              .filter(it -> it.getValue() > 0 && isBelow(it.getKey(), prefix))
              .map(it -> pathOf(it.getKey()).substring(prefix.length()).split("/", 2)[0])
              .distinct()
              .count();
      if (values > MAX_VALUES
          && !BASE_PATH.matcher(prefix).matches()
          && known.collections.add(prefix)) {
        size += 1 - known.routes.size();
        known.routes.keySet().removeIf(it -> isBelow(it, prefix));
        known.candidates.clear();
        size += known.routes.size();
        return true;
      }
    }
    return false;
  }

  private static String withNames(String given, Set<String> collections) {
    String route = given;
    int start = route.indexOf('/');
    for (int at = start; at >= 0 && !collections.isEmpty(); at = route.indexOf('/', at + 1)) {
      int end = (route + "/").indexOf('/', at + 1);
      if (end > at + 1 && collections.contains(route.substring(start, at + 1))) {
        route = route.substring(0, at + 1) + NAME + route.substring(end);
      }
    }
    return route;
  }

  private static boolean isBelow(String route, String prefix) {
    return route.startsWith(prefix, route.indexOf('/'));
  }

  private static String pathOf(String route) {
    return route.substring(route.indexOf('/'));
  }
}
