package io.meshspan.query.traceql.plan;

import io.meshspan.store.AttributeKey;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Read access to stored spans, as plans need it. */
public interface SpanAccess {
  /** Passes traces that have a span in the range and a matching span. They can include others. */
  void scan(TimeRange range, SpanPredicate required, TraceVisitor visitor);

  /** Passes single spans. */
  void observe(SpanProjection projection, SpanObserver observer);

  /** Passes spans that may stand for several of a group. */
  void sum(SpanProjection projection, SpanGrouping grouping, SpanObserver observer);

  /** Returns sums of the spans that start in the range; empty if they are more than so many. */
  Optional<List<SpanRollup>> rollups(TimeRange range, int most);

  /** Returns the attribute keys in the range. They can include others. */
  Set<AttributeKey> keys(TimeRange range);
}
