package io.meshspan.store.memtable;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A {@link SpanPredicate} compiled for the rows of one memtable. It decodes only those that the
 * columns cannot decide. Not thread-safe.
 */
final class RowPredicate {
  private final SpanPredicate predicate;
  private final RowSelector onColumns;
  private boolean needsDetails;

  RowPredicate(SpanPredicate predicate) {
    this.predicate = predicate;
    this.onColumns = compile(predicate);
  }

  /** True for every matching row, and for some others. Decodes nothing. */
  boolean mayMatch(Row row) {
    return select(row, 1L << row.index) != 0;
  }

  /** Like {@link #mayMatch}, for a group of rows. */
  long select(Row cursor, long candidates) {
    return onColumns.select(cursor, candidates);
  }

  boolean matches(Row row) {
    return mayMatch(row) && (!needsDetails || predicate.test(row.span()));
  }

  private RowSelector compile(SpanPredicate test) {
    if (test instanceof SpanPredicate.All all) {
      return RowSelector.allOf(all.of().stream().map(this::compile).toList());
    } else if (test instanceof SpanPredicate.Any any) {
      return RowSelector.anyOf(any.of().stream().map(this::compile).toList());
    } else if (test instanceof SpanPredicate.WithRelative related) {
      return compile(related.self());
    } else if (test instanceof SpanPredicate.OnName name) {
      return RowSelector.oncePer(chunk -> chunk.names, row -> name.accepts().test(row.name()));
    } else if (test instanceof SpanPredicate.OnService service) {
      return onResource(resource -> service.accepts().test(resource.service()));
    } else if (test instanceof SpanPredicate.OnResource resource) {
      return onResource(resource.accepts());
    } else if (test instanceof SpanPredicate.OnScope scope) {
      return onScope(scope.accepts());
    } else if (test instanceof SpanPredicate.OnKind kind) {
      return RowSelector.eachRow(row -> kind.accepted().contains(row.kind()));
    } else if (test instanceof SpanPredicate.OnStatus status) {
      return RowSelector.eachRow(row -> status.accepted().contains(row.status()));
    } else if (test instanceof SpanPredicate.OnDuration duration) {
      return RowSelector.eachRow(row -> duration.accepts(row.durationNanos()));
    } else if (test instanceof SpanPredicate.OnStart start) {
      return RowSelector.eachRow(row -> start.range().contains(row.startEpochNanos()));
    } else if (test instanceof SpanPredicate.WithoutParent) {
      return RowSelector.eachRow(row -> !row.chunk.hasParent[row.index]);
    } else if (test instanceof SpanPredicate.OnAttribute attribute) {
      return onAttribute(attribute);
    }
    needsDetails = true;
    return (cursor, candidates) -> candidates;
  }

  private RowSelector onAttribute(SpanPredicate.OnAttribute test) {
    List<RowSelector> places = new ArrayList<>();
    if (!Set.of(Place.RESOURCE, Place.SCOPE).containsAll(test.places())) {
      needsDetails = true;
      places.add(AttributeFilter.requiredBy(test));
    }
    if (test.places().contains(Place.RESOURCE)) {
      places.add(onResource(resource -> test.test(resource.attributes())));
    }
    if (test.places().contains(Place.SCOPE)) {
      places.add(onScope(scope -> test.test(scope.attributes())));
    }
    return RowSelector.anyOf(places);
  }

  private static RowSelector onResource(Predicate<Resource> accepts) {
    return RowSelector.oncePer(chunk -> chunk.resources, row -> accepts.test(row.resource()));
  }

  private static RowSelector onScope(Predicate<Scope> accepts) {
    return RowSelector.oncePer(chunk -> chunk.scopes, row -> accepts.test(row.scope()));
  }
}
