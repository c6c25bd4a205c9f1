package io.meshspan.query.traceql;

import io.meshspan.query.traceql.TagField.TagValue;
import io.meshspan.query.traceql.evaluate.FieldResolver;
import io.meshspan.query.traceql.plan.SpanAccess;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Collects the values of a field on matching spans, from the store's columns if possible, else from
 * whole traces. Not thread-safe.
 */
public final class TagValueSearch {
  private final TagField field;
  private final TraceQl query;
  private final TimeRange range;
  private final int limit;
  private final Set<TagValue> values = new LinkedHashSet<>();
  private final Set<SeriesKey> seenKeys = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<Object> seenValues = new HashSet<>();

  /** Creates a search for spans that start in the range. It stops at about {@code limit} values. */
  public TagValueSearch(TagField field, TraceQl query, TimeRange range, int limit) {
    this.field = field;
    this.query = query;
    this.range = range;
    this.limit = limit;
  }

  /** Runs until it is complete or {@code isActive} returns false. */
  public void run(SpanAccess source, BooleanSupplier isActive) {
    if (field.isUnique()) {
      return;
    }
    Optional<SpanPredicate> predicate = query.exactPredicate();
    if (predicate.isPresent() && field.isInColumns() && !isOnEventsOrLinks(source)) {
      List<String> keys = field.spanAttributeKey().stream().toList();
      source.sum(
          new SpanProjection(range, predicate.get(), keys),
          SpanGrouping.WHOLE_RANGE,
          SpanObserver.asLongAs(
              isActive,
              span -> {
                accept(span);
                return next(isActive);
              }));
      return;
    }
    source.scan(
        range,
        query.requiredPredicate(),
        TraceVisitor.asLongAs(
            isActive,
            trace -> {
              values.addAll(field.values(query, trace));
              return next(isActive);
            }));
  }

  /** Whether events or links have the attribute, which the columns do not contain. */
  private boolean isOnEventsOrLinks(SpanAccess source) {
    if (!field.isOfAnyScope()) {
      return false;
    }
    String key = field.spanAttributeKey().orElseThrow();
    Set<AttributeKey> keys = source.keys(range);
    return keys.contains(new AttributeKey(Place.EVENT, key))
        || keys.contains(new AttributeKey(Place.LINK, key));
  }

  private Next next(BooleanSupplier isActive) {
    return values.size() < limit && isActive.getAsBoolean() ? Next.CONTINUE : Next.STOP;
  }

  private void accept(SpanCursor span) {
    if (field.spanAttributeKey().isPresent()) {
      // Converts each distinct value only once.
      span.attribute(0)
          .filter(seenValues::add)
          .ifPresent(value -> TagField.add(FieldResolver.value(value), values));
    }
    if (seenKeys.add(span.series())) {
      field.addShared(span.series(), values);
    }
  }

  /** The values found so far. They can exceed the limit slightly. */
  public Set<TagValue> values() {
    return Collections.unmodifiableSet(values);
  }
}
