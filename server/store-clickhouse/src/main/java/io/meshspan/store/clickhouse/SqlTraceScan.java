package io.meshspan.store.clickhouse;

import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.TracePosition;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.clickhouse.SqlTraceReader.Extent;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * Visits matching traces, newest first.
 *
 * <p>It reads matching spans by descending start, in growing pages. A trace starts no later than
 * any of its spans. So once all spans after a time have been read, all traces that start after it
 * are known and can be visited.
 */
final class SqlTraceScan {
  private static final int FIRST_CANDIDATES = 512;
  private static final int MAX_CANDIDATES = 32_768;
  private static final int FIRST_PAGE_SPANS = 2_048;
  private static final int MAX_PAGE_SPANS = 32_768;

  private final QuerySession session;
  private final SqlTraceReader lookup;
  private final TraceFilter filter;
  private final TraceIdSample sample;
  private final TraceVisitor visitor;
  private final Set<TraceId> seen = new HashSet<>();
  private final Queue<Extent> waiting = new PriorityQueue<>(Comparator.comparing(Extent::position));
  private long pageSpans = FIRST_PAGE_SPANS;

  /**
   * A span that the WHERE clause selected. An incomplete fragment is always a candidate, because it
   * may match after merging.
   */
  private record Candidate(ClickHouseServer server, Span span, boolean isIncomplete) {}

  SqlTraceScan(
      QuerySession session,
      SqlTraceReader lookup,
      TraceFilter filter,
      TraceIdSample sample,
      TraceVisitor visitor) {
    this.session = session;
    this.lookup = lookup;
    this.filter = filter;
    this.sample = sample;
    this.visitor = visitor;
  }

  void run() {
    long first = filter.range().startEpochNanos();
    long until = filter.range().endEpochNanos();
    long limit = FIRST_CANDIDATES;
    while (until >= first) {
      OptionalLong unread = readCandidates(new TimeRange(first, until), limit);
      if (unread.isEmpty() || !visitAfter(unread.getAsLong())) {
        return;
      }
      // The limit grows without bound while a page has only spans with one start.
      limit = unread.getAsLong() == until ? limit * 4 : Math.min(limit * 4, MAX_CANDIDATES);
      until = unread.getAsLong();
    }
  }

  /**
   * Reads a page of candidates. Returns the latest start that unread spans may have, {@link
   * Long#MIN_VALUE} if none remain, or empty if the visitor stopped.
   */
  private OptionalLong readCandidates(TimeRange range, long limit) {
    Sql sql = new Sql();
    SqlCondition condition = SqlCondition.of(filter.predicate(), session, sql);
    boolean hasFragments = session.catalog().hasIncompleteFragments();
    if (condition.matchesNothing()) {
      return OptionalLong.of(Long.MIN_VALUE);
    }
    String columns =
        condition.residual().isEmpty()
            ? "toInt64(1), toInt64(0), start, toInt64(0), source, '', 0, 0"
            : "span_id, parent_id, start, nanos, source, name, kind, status";
    sql.select(
        "trace_high, trace_low, "
            + columns
            + ", "
            + SqlSpanScan.fields(condition.keys(), sql)
            + ", incomplete FROM "
            + session.tables().spans()
            + " WHERE "
            + SqlCondition.during(range)
            + " AND "
            + SampleTiers.where(sample)
            + " AND "
            + (hasFragments ? "(incomplete OR " + condition.where() + ")" : condition.where())
            + " ORDER BY minute DESC, start DESC LIMIT "
            + limit);
    Map<ClickHouseServer, LongSummaryStatistics> starts = new HashMap<>();
    Set<TraceId> found = new HashSet<>();
    boolean isComplete =
        session
            .shards()
            .read(
                session.query(
                    sql,
                    (spans, row) ->
                        new Candidate(spans.server(), spans.partial(row), row.int8() != 0)),
                each -> {
                  starts
                      .computeIfAbsent(each.server(), any -> new LongSummaryStatistics())
                      .accept(each.span().startEpochNanos());
                  if ((each.isIncomplete() || condition.test(each.span()))
                      && seen.add(each.span().traceId())) {
                    found.add(each.span().traceId());
                  }
                  return Next.CONTINUE;
                },
                visitor::onIdle);
    if (!isComplete) {
      return OptionalLong.empty();
    }
    waiting.addAll(lookup.locate(found));
    return OptionalLong.of(
        starts.values().stream()
            .filter(each -> each.getCount() == limit)
            .mapToLong(LongSummaryStatistics::getMin)
            .max()
            .orElse(Long.MIN_VALUE));
  }

  /** Visits the traces that start after a time. Returns false if stopped. */
  private boolean visitAfter(long time) {
    while (hasTraceAfter(time)) {
      List<Extent> page = new ArrayList<>();
      for (long spans = 0; spans < pageSpans && hasTraceAfter(time); ) {
        spans += waiting.element().spans();
        page.add(waiting.remove());
      }
      pageSpans = Math.min(pageSpans * 4, MAX_PAGE_SPANS);
      Optional<List<Trace>> traces = lookup.read(page, visitor::onIdle);
      if (traces.isEmpty() || !visit(traces.get())) {
        return false;
      }
    }
    return true;
  }

  private boolean hasTraceAfter(long time) {
    return !waiting.isEmpty() && waiting.element().position().startEpochNanos() > time;
  }

  private boolean visit(List<Trace> page) {
    for (Trace trace :
        page.stream()
            .sorted(
                Comparator.comparing(each -> new TracePosition(each.startEpochNanos(), each.id())))
            .toList()) {
      if (filter.matches(trace) && visitor.visit(trace) == Next.STOP) {
        return false;
      }
    }
    return true;
  }
}
