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

/** Counts the calls to another source. */
final class CountingSource implements SpanAccess {
  private final SpanAccess of;
  private int scans;
  private int observations;

  CountingSource(SpanAccess of) {
    this.of = of;
  }

  int scans() {
    return scans;
  }

  int observations() {
    return observations;
  }

  @Override
  public void scan(TimeRange range, SpanPredicate necessary, TraceVisitor visitor) {
    scans++;
    of.scan(range, necessary, visitor);
  }

  @Override
  public void observe(SpanProjection question, SpanObserver observer) {
    observations++;
    of.observe(question, observer);
  }

  @Override
  public void sum(SpanProjection question, SpanGrouping grouping, SpanObserver observer) {
    observations++;
    of.sum(question, grouping, observer);
  }

  @Override
  public Optional<List<SpanRollup>> rollups(TimeRange range, int most) {
    return of.rollups(range, most);
  }

  @Override
  public Set<AttributeKey> keys(TimeRange range) {
    return of.keys(range);
  }
}
