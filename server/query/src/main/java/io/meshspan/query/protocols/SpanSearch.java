package io.meshspan.query.protocols;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Completeness;
import io.meshspan.query.search.SpanFilter;
import io.meshspan.query.search.TraceLimit;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The spans that match a query in the newest traces, newest first.
 *
 * @param isPartial whether there are more, or the time limit was reached
 */
public record SpanSearch(List<Span> spans, boolean isPartial) {
  public static SpanSearch of(
      QueryService queries, TraceQl query, SpanPredicate filter, TimeRange range, int limit)
      throws IOException {
    List<Span> found = new ArrayList<>();
    SpanPredicate wanted = queries.withinMesh(filter);
    Completeness completeness =
        queries.search(
            TraceQuery.newest(limit, range),
            new SpanFilter(
                query.requiredPredicate().and(filter),
                wanted::test,
                SpanFilter.of(query).matchesTrace()),
            trace -> found.size() < limit ? TraceLimit.Choice.SHOW : TraceLimit.Choice.STOP,
            trace ->
                query.spans(trace).stream()
                    .filter(span -> range.contains(span.startEpochNanos()) && wanted.test(span))
                    .forEach(found::add));
    found.sort(Comparator.comparingLong(Span::startEpochNanos).reversed());
    return new SpanSearch(
        found.stream().limit(limit).toList(),
        completeness != Completeness.COMPLETE || found.size() > limit);
  }
}
