package io.meshspan.backend.api.tempo;

import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Tempo's search without TraceQL: a trace matches when its duration does and each tag is on one of
 * its spans or their resources.
 */
final class LogfmtSearch {
  private static final Set<String> MATCHED_BY_SUBSTRING =
      Set.of("service.name", "name", "root.name", "root.service.name", "http.method", "http.url");

  private static final Set<String> PARAMETERS =
      Set.of(
          "minDuration",
          "maxDuration",
          "limit",
          "spss",
          "start",
          "end",
          "skip_ast_transformations");

  private final Map<String, String> tags;
  private final long minMillis;
  private final long maxMillis;

  private LogfmtSearch(Map<String, String> tags, long minMillis, long maxMillis) {
    this.tags = tags;
    this.minMillis = minMillis;
    this.maxMillis = maxMillis;
  }

  static LogfmtSearch of(QueryParameters parameters) {
    return new LogfmtSearch(
        tags(parameters),
        TimeUnit.NANOSECONDS.toMillis(parameters.minDuration()),
        TimeUnit.NANOSECONDS.toMillis(parameters.maxDuration()));
  }

  /** In Tempo's oldest form, without {@code q} and {@code tags}, each tag is a parameter. */
  private static Map<String, String> tags(QueryParameters parameters) {
    if (parameters.text("q").isPresent() || parameters.text("tags").isPresent()) {
      return Logfmt.parse("tags", parameters.text("tags").orElse(""));
    }
    return parameters.names().stream()
        .filter(name -> !PARAMETERS.contains(name))
        .collect(Collectors.toMap(name -> name, parameters::required));
  }

  boolean matches(Trace trace) {
    long millis = TimeUnit.NANOSECONDS.toMillis(trace.endEpochNanos() - trace.startEpochNanos());
    if (millis < minMillis || millis > maxMillis) {
      return false;
    }
    return tags.entrySet().stream().allMatch(tag -> has(trace, tag));
  }

  private static boolean has(Trace trace, Map.Entry<String, String> tag) {
    String value = tag.getValue();
    List<Span> spans = trace.spans();
    return switch (tag.getKey()) {
      case "root.name" -> trace.root().filter(root -> root.name().contains(value)).isPresent();
      case "root.service.name" ->
          trace.root().filter(root -> root.service().contains(value)).isPresent();
      case "name" -> spans.stream().anyMatch(span -> span.name().contains(value));
      case "status.code" ->
          spans.stream()
              .map(span -> span.status().code().name().toLowerCase(Locale.ROOT))
              .anyMatch(value::equals);
      default ->
          spans.stream()
              .anyMatch(
                  span ->
                      hasTag(span.attributes(), tag) || hasTag(span.resource().attributes(), tag));
    };
  }

  private static boolean hasTag(List<Attribute> attributes, Map.Entry<String, String> tag) {
    return attributes.stream()
        .filter(each -> each.key().equals(tag.getKey()))
        .anyMatch(each -> matches(each.value(), tag));
  }

  private static boolean matches(AttributeValue value, Map.Entry<String, String> tag) {
    if (value instanceof AttributeValue.ArrayValue arrayValue) {
      return arrayValue.values().stream().anyMatch(each -> matches(each, tag));
    }
    return MATCHED_BY_SUBSTRING.contains(tag.getKey())
        ? value.text().contains(tag.getValue())
        : value.text().equals(tag.getValue());
  }
}
