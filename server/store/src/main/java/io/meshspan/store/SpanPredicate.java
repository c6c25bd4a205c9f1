package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * A condition on a span. A store can evaluate it on columns, without building the span. Pure and
 * thread-safe.
 *
 * <p>Conditions on names, resources and scopes are functions, which a store applies to its few
 * distinct values. Conditions on durations and attributes have a declarative bound for indexes and
 * SQL, and a residual function that runs in Java.
 */
public sealed interface SpanPredicate {
  boolean test(Span span);

  static SpanPredicate anything() {
    return new All(List.of());
  }

  /** Matches the spans whose {@link SpanOutcome} is a failure. */
  static SpanPredicate failure() {
    SpanPredicate hasErrorStatus = new OnStatus(Set.of(Status.Code.ERROR));
    return new Any(
        List.of(
            hasCode(SpanOutcome.FAILURE::equals),
            hasErrorStatus.and(new Not(hasCode(SpanOutcome.CLIENT_ERROR::equals)))));
  }

  /** Matches the spans with a status code that reports a failure or a client error. */
  static SpanPredicate hasErrorCode() {
    return hasCode(outcome -> outcome != SpanOutcome.SUCCESS);
  }

  private static SpanPredicate hasCode(Predicate<SpanOutcome> isError) {
    return onSpan(
        StatusCodes.KEYS,
        (key, value) -> isError.test(StatusCodes.outcomeOf(key, value)),
        key -> new ValueBound.Regex(StatusCodes.errorPattern(key)));
  }

  /** Matches the spans that {@link OperationNames} can give this operation. */
  static SpanPredicate ofOperation(String operation) {
    SpanPredicate named =
        new OnName(
            name ->
                name.equals(operation)
                    || (operation.contains("{id}")
                        && OperationNames.withoutIds(name).equals(operation)));
    if (OperationNames.lacksRoute(operation)) {
      return named.and(new Not(hasRoute(OperationNames::hasPath)));
    } else if (!OperationNames.mayHaveRoute(operation.split(" ", 2)[0], operation)) {
      return named;
    }
    SpanPredicate lacksRoute = new OnName(name -> OperationNames.mayHaveRoute(name, operation));
    return new Any(List.of(named, lacksRoute.and(hasRoute(OperationNames.pathsOf(operation)))));
  }

  private static SpanPredicate hasRoute(Predicate<String> paths) {
    SpanPredicate isNotFound =
        onSpan(
            StatusCodes.HTTP_KEYS,
            (key, code) -> StatusCodes.http(code) == OperationNames.NOT_FOUND,
            key -> ValueBound.NONE);
    return new OnKind(Set.of(SpanKind.SERVER))
        .and(
            onSpan(
                OperationNames.KEYS, (key, url) -> paths.test(url.text()), key -> ValueBound.NONE))
        .and(new Not(isNotFound));
  }

  private static SpanPredicate onSpan(
      List<String> keys,
      BiPredicate<String, AttributeValue> accepts,
      Function<String, ValueBound> bound) {
    return new Any(
        keys.stream()
            .<SpanPredicate>map(
                key ->
                    new OnAttribute(
                        Set.of(Place.SPAN), key, it -> accepts.test(key, it), bound.apply(key)))
            .toList());
  }

  default SpanPredicate and(SpanPredicate other) {
    return new All(List.of(this, other));
  }

  record All(List<SpanPredicate> of) implements SpanPredicate {
    public All {
      of = List.copyOf(of);
    }

    @Override
    public boolean test(Span span) {
      for (SpanPredicate each : of) {
        if (!each.test(span)) {
          return false;
        }
      }
      return true;
    }
  }

  record Any(List<SpanPredicate> of) implements SpanPredicate {
    public Any {
      of = List.copyOf(of);
    }

    @Override
    public boolean test(Span span) {
      for (SpanPredicate each : of) {
        if (each.test(span)) {
          return true;
        }
      }
      return false;
    }
  }

  /** Its operand must test neither events nor relatives. */
  record Not(SpanPredicate of) implements SpanPredicate {
    @Override
    public boolean test(Span span) {
      return !of.test(span);
    }
  }

  record OnName(Predicate<String> accepts) implements SpanPredicate {
    @Override
    public boolean test(Span span) {
      return accepts.test(span.name());
    }
  }

  /** Tests the resource's service name, which may be {@link Resource#UNKNOWN_SERVICE}. */
  record OnService(Predicate<String> accepts) implements SpanPredicate {
    @Override
    public boolean test(Span span) {
      return accepts.test(span.service());
    }
  }

  record OnResource(Predicate<Resource> accepts) implements SpanPredicate {
    @Override
    public boolean test(Span span) {
      return accepts.test(span.resource());
    }
  }

  record OnScope(Predicate<Scope> accepts) implements SpanPredicate {
    @Override
    public boolean test(Span span) {
      return accepts.test(span.scope());
    }
  }

  record OnKind(Set<SpanKind> accepted) implements SpanPredicate {
    public OnKind {
      accepted = Set.copyOf(accepted);
    }

    @Override
    public boolean test(Span span) {
      return accepted.contains(span.kind());
    }
  }

  record OnStatus(Set<Status.Code> accepted) implements SpanPredicate {
    public OnStatus {
      accepted = Set.copyOf(accepted);
    }

    @Override
    public boolean test(Span span) {
      return accepted.contains(span.status().code());
    }
  }

  /**
   * Tests the duration in nanoseconds; both limits are inclusive.
   *
   * @param residual a further condition on durations within the limits
   */
  record OnDuration(long minNanos, long maxNanos, Optional<LongPredicate> residual)
      implements SpanPredicate {
    public static OnDuration between(long minNanos, long maxNanos) {
      return new OnDuration(minNanos, maxNanos, Optional.empty());
    }

    public OnDuration(LongPredicate accepts) {
      this(0, Long.MAX_VALUE, Optional.of(accepts));
    }

    public boolean accepts(long nanos) {
      return nanos >= minNanos
          && nanos <= maxNanos
          && (residual.isEmpty() || residual.get().test(nanos));
    }

    @Override
    public boolean test(Span span) {
      return accepts(span.durationNanos());
    }
  }

  /** Tests whether a field equals the text. An empty field counts as missing and never matches. */
  record OnText(TextField field, String text) implements SpanPredicate {
    @Override
    public boolean test(Span span) {
      return field.has(span, text);
    }
  }

  record WithoutParent() implements SpanPredicate {
    @Override
    public boolean test(Span span) {
      return span.parent().isEmpty();
    }
  }

  record OnStart(TimeRange range) implements SpanPredicate {
    public OnStart {
      requireNonNull(range, "range");
    }

    @Override
    public boolean test(Span span) {
      return range.contains(span.startEpochNanos());
    }
  }

  /**
   * Matches if an attribute with this key, in one of these places, has an accepted value.
   *
   * @param bound a necessary condition for {@code accepts}, which a store can push down
   */
  record OnAttribute(
      Set<Place> places, String key, Predicate<AttributeValue> accepts, ValueBound bound)
      implements SpanPredicate {
    public OnAttribute {
      places = places.isEmpty() ? Set.of() : Set.copyOf(EnumSet.copyOf(places));
      requireNonNull(key, "key");
      requireNonNull(bound, "bound");
    }

    public OnAttribute(Set<Place> places, String key, Predicate<AttributeValue> accepts) {
      this(places, key, accepts, ValueBound.NONE);
    }

    /** Accepts values with this text, in any place. */
    public static OnAttribute ofText(String key, String text) {
      return ofText(EnumSet.allOf(Place.class), key, text);
    }

    /** Accepts values with this text. */
    public static OnAttribute ofText(Set<Place> places, String key, String text) {
      return new OnAttribute(
          places, key, value -> value.text().equals(text), new ValueBound.TextIn(Set.of(text)));
    }

    @Override
    public boolean test(Span span) {
      for (Place place : places) {
        if (test(place, span)) {
          return true;
        }
      }
      return false;
    }

    private boolean test(Place place, Span span) {
      return switch (place) {
        case SPAN -> test(span.attributes());
        case RESOURCE -> test(span.resource().attributes());
        case SCOPE -> test(span.scope().attributes());
        case EVENT ->
            !span.events().isEmpty()
                && span.events().stream().anyMatch(event -> test(event.attributes()));
        case LINK ->
            !span.links().isEmpty()
                && span.links().stream().anyMatch(link -> test(link.attributes()));
      };
    }

    /** Whether one of these attributes has the key and an accepted value. */
    public boolean test(List<Attribute> attributes) {
      for (Attribute attribute : attributes) {
        if (attribute.key().equals(key) && accepts.test(attribute.value())) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * Matches the same spans as {@code self}, with a hint for trace scans: the caller needs only
   * spans with a relative that matches {@code relative}. A store may skip the others.
   */
  record WithRelative(SpanPredicate self, Relation relation, SpanPredicate relative)
      implements SpanPredicate {
    @Override
    public boolean test(Span span) {
      return self.test(span);
    }
  }

  /** The position of the relative, seen from the span. */
  enum Relation {
    PARENT,
    CHILD,
    ANCESTOR,
    DESCENDANT,
    /** Any span of the trace, including the span itself. */
    SAME_TRACE
  }

  /** Where an attribute is attached. */
  enum Place {
    SPAN,
    RESOURCE,
    SCOPE,
    EVENT,
    LINK
  }
}
