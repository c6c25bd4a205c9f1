package io.meshspan.backend.api.parameters;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.TextField;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Translates the tags of a Jaeger search. The attributes of the span, its scope, resource, events
 * and links are compared as text. {@code error} ({@code true}: status error, {@code false}: any
 * other), {@code span.status}, {@code span.kind} and some other keys refer to the span's fields.
 * The prefix {@code resource.} selects resource attributes.
 */
public final class JaegerTagRules {
  private static final String RESOURCE = "resource.";

  private JaegerTagRules() {}

  /** Matches the spans that have all of these tags. */
  public static SpanPredicate predicate(Map<String, String> tags) {
    return new SpanPredicate.All(
        tags.entrySet().stream().map(tag -> predicate(tag.getKey(), tag.getValue())).toList());
  }

  private static SpanPredicate predicate(String key, String value) {
    SpanPredicate attribute = attribute(key, value);
    if (key.equals("error")) {
      return switch (value.toLowerCase(Locale.ROOT)) {
        case "true", "t", "1" -> new SpanPredicate.OnStatus(Set.of(Status.Code.ERROR));
        case "false", "f", "0" ->
            new SpanPredicate.OnStatus(Set.of(Status.Code.OK, Status.Code.UNSET));
        default -> attribute;
      };
    }
    // Responses show these fields as tags, beside attributes that may have the same key.
    SpanPredicate field =
        switch (key) {
          case "span.status", "otel.status_code" ->
              new SpanPredicate.OnStatus(named(EnumSet.allOf(Status.Code.class), value));
          case "span.kind" -> new SpanPredicate.OnKind(named(EnumSet.allOf(SpanKind.class), value));
          case "scope.name", "otel.scope.name" ->
              new SpanPredicate.OnScope(scope -> scope.name().equals(value));
          case "scope.version", "otel.scope.version" ->
              new SpanPredicate.OnScope(scope -> scope.version().equals(value));
          case "otel.status_description" ->
              new SpanPredicate.OnText(TextField.STATUS_MESSAGE, value);
          case "w3c.tracestate" -> new SpanPredicate.OnText(TextField.TRACE_STATE, value);
          case "event" -> new SpanPredicate.OnText(TextField.EVENT_NAME, value);
          default -> null;
        };
    return field == null ? attribute : new SpanPredicate.Any(List.of(field, attribute));
  }

  private static <T extends Enum<T>> Set<T> named(Set<T> all, String name) {
    all.removeIf(each -> !each.name().equalsIgnoreCase(name));
    return all;
  }

  private static SpanPredicate attribute(String key, String value) {
    SpanPredicate anywhere =
        SpanPredicate.OnAttribute.ofText(EnumSet.allOf(Place.class), key, value);
    if (!key.startsWith(RESOURCE)) {
      return anywhere;
    }
    String onResource = key.substring(RESOURCE.length());
    return new SpanPredicate.Any(
        List.of(
            SpanPredicate.OnAttribute.ofText(EnumSet.of(Place.RESOURCE), onResource, value),
            anywhere));
  }
}
