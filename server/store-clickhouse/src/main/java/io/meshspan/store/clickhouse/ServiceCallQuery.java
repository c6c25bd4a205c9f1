package io.meshspan.store.clickhouse;

import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the calls between services. A span and its parent may be on different shards, so the join
 * runs in this process. A range with too many spans is sampled by trace.
 */
final class ServiceCallQuery {
  /** How far outside the range parents are looked for. Large ranges use a smaller margin. */
  private static final long MARGIN_NANOS = Duration.ofMinutes(10).toNanos();

  private record Id(long high, long low, long span) {}

  private record Row(Id id, long parent, int kind, boolean isInRange, Resource resource) {}

  private record Call(String caller, String callee) {}

  private ServiceCallQuery() {}

  static void read(QuerySession session, TimeRange range, ServiceCallObserver observer) {
    TimeRange wide = range.widenedBy(MARGIN_NANOS);
    if (SampleLimits.spansIn(session, wide) > SampleLimits.MAX_SPANS) {
      wide = SampleLimits.withMargin(range);
    }
    TraceIdSample sample =
        TraceIdSample.within(SampleLimits.MAX_SPANS, SampleLimits.spansIn(session, wide));
    long oneIn = sample.oneIn();
    if (!sample.isAll()) {
      session
          .shards()
          .warn(
              StoreWarning.Kind.SAMPLED,
              "Calls are estimated from one trace in "
                  + oneIn
                  + "; rare ones may be missing. A shorter range has a larger sample.");
    }
    Sql sql =
        new Sql()
            .select(
                "trace_high, trace_low, span_id, parent_id, kind, start BETWEEN "
                    + range.startEpochNanos()
                    + " AND "
                    + range.endEpochNanos()
                    + " AND NOT incomplete, source FROM "
                    + session.tables().spans()
                    + " WHERE "
                    + SqlCondition.during(wide)
                    + " AND "
                    + SampleTiers.where(sample));
    List<Row> rows =
        session
            .shards()
            .list(
                session.query(
                    sql,
                    (parser, row) ->
                        new Row(
                            new Id(row.int64(), row.int64(), row.int64()),
                            row.int64(),
                            row.int8(),
                            row.int8() != 0,
                            parser.source(row.int64()).resource())));
    for (Map.Entry<Call, Long> each : join(rows, observer).entrySet()) {
      if (observer.accept(each.getKey().caller(), each.getKey().callee(), each.getValue() * oneIn)
          == Next.STOP) {
        return;
      }
    }
  }

  private static Map<Call, Long> join(List<Row> rows, ServiceCallObserver observer) {
    Map<Id, List<Row>> byId = new HashMap<>();
    for (Row row : rows) {
      List<Row> same = byId.computeIfAbsent(row.id(), any -> new ArrayList<>(1));
      if (same.stream()
          .noneMatch(
              other ->
                  other.kind() == row.kind()
                      && other.isInRange() == row.isInRange()
                      && other.resource().service().equals(row.resource().service()))) {
        same.add(row);
      }
    }
    Map<Call, Long> calls = new HashMap<>();
    for (List<Row> same : byId.values()) {
      for (Row callee : same) {
        if (callee.isInRange() && callee.parent() != 0) {
          byId
              .getOrDefault(
                  new Id(callee.id().high(), callee.id().low(), callee.parent()), List.of())
              .stream()
              .map(caller -> observer.nameOf(caller.resource()))
              .distinct()
              .forEach(
                  caller ->
                      calls.merge(
                          new Call(caller, observer.nameOf(callee.resource())), 1L, Long::sum));
        }
      }
    }
    return calls;
  }
}
