package io.meshspan.store.memtable;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A {@link SpanPredicate} compiled for the rows of one memtable. It decodes only those that the
 * columns cannot decide. Not thread-safe.
 */
final class RowPredicate {
  private final SpanPredicate predicate;
  private final Predicate<Row> onColumns;
  private boolean needsDetails;

  RowPredicate(SpanPredicate predicate) {
    this.predicate = predicate;
    this.onColumns = compile(predicate);
  }

  /** True for every matching row, and for some others. Decodes nothing. */
  boolean mayMatch(Row row) {
    return onColumns.test(row);
  }

  boolean matches(Row row) {
    return mayMatch(row) && (!needsDetails || predicate.test(row.span()));
  }

  private Predicate<Row> compile(SpanPredicate test) {
    if (test instanceof SpanPredicate.All all) {
      return firstOutcome(all.of(), false);
    } else if (test instanceof SpanPredicate.Any any) {
      return firstOutcome(any.of(), true);
    } else if (test instanceof SpanPredicate.WithRelative related) {
      return compile(related.self());
    } else if (test instanceof SpanPredicate.OnName name) {
      return oncePer(chunk -> chunk.names, row -> name.accepts().test(row.name()));
    } else if (test instanceof SpanPredicate.OnService service) {
      return onResource(resource -> service.accepts().test(resource.service()));
    } else if (test instanceof SpanPredicate.OnResource resource) {
      return onResource(resource.accepts());
    } else if (test instanceof SpanPredicate.OnScope scope) {
      return onScope(scope.accepts());
    } else if (test instanceof SpanPredicate.OnKind kind) {
      return row -> kind.accepted().contains(row.kind());
    } else if (test instanceof SpanPredicate.OnStatus status) {
      return row -> status.accepted().contains(row.status());
    } else if (test instanceof SpanPredicate.OnDuration duration) {
      return row -> duration.accepts(row.durationNanos());
    } else if (test instanceof SpanPredicate.OnStart start) {
      return row -> start.range().contains(row.startEpochNanos());
    } else if (test instanceof SpanPredicate.WithoutParent) {
      return row -> !row.chunk.hasParent[row.index];
    } else if (test instanceof SpanPredicate.OnAttribute attribute) {
      return onAttribute(attribute);
    }
    needsDetails = true;
    return row -> true;
  }

  /** Returns {@code outcome} if any part does, and else the opposite. */
  private Predicate<Row> firstOutcome(List<SpanPredicate> tests, boolean outcome) {
    List<Predicate<Row>> parts = tests.stream().map(this::compile).toList();
    return row -> {
      for (int i = 0; i < parts.size(); i++) {
        if (parts.get(i).test(row) == outcome) {
          return outcome;
        }
      }
      return !outcome;
    };
  }

  private Predicate<Row> onAttribute(SpanPredicate.OnAttribute test) {
    Predicate<Row> any = row -> false;
    if (!Set.of(Place.RESOURCE, Place.SCOPE).containsAll(test.places())) {
      needsDetails = true;
      any = AttributeFilter.requiredBy(test);
    }
    if (test.places().contains(Place.RESOURCE)) {
      any = any.or(onResource(resource -> test.test(resource.attributes())));
    }
    return test.places().contains(Place.SCOPE)
        ? any.or(onScope(scope -> test.test(scope.attributes())))
        : any;
  }

  private static Predicate<Row> onResource(Predicate<Resource> accepts) {
    return oncePer(chunk -> chunk.resources, row -> accepts.test(row.resource()));
  }

  private static Predicate<Row> onScope(Predicate<Scope> accepts) {
    return oncePer(chunk -> chunk.scopes, row -> accepts.test(row.scope()));
  }

  /** Runs a test once for each distinct value of a column. */
  private static Predicate<Row> oncePer(Function<RowChunk, int[]> column, Predicate<Row> test) {
    BitSet tested = new BitSet();
    BitSet accepted = new BitSet();
    return row -> {
      int value = column.apply(row.chunk)[row.index];
      if (!tested.get(value)) {
        accepted.set(value, test.test(row));
        tested.set(value);
      }
      return accepted.get(value);
    };
  }
}
