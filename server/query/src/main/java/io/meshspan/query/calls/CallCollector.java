package io.meshspan.query.calls;

import io.meshspan.query.QueryService;
import io.meshspan.query.calls.CallSeries.Call;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects calls from single spans, up to a limit. */
public final class CallCollector implements SpanObserver {
  private static final int MAX_CALLS = 1_000_000;
  private static final int CALLS_BETWEEN_CHECKS = 4_096;

  private final CallFilter filter;
  private final ChartSteps steps;
  private final Map<String, Map<String, List<Call>>> calls = new TreeMap<>();
  private final Deadline deadline;
  private int count;
  private boolean isIncomplete;

  private CallCollector(CallFilter filter, ChartSteps steps, Deadline deadline) {
    this.filter = filter;
    this.steps = steps;
    this.deadline = deadline;
  }

  /**
   * Returns a series for each service or operation, sorted. Returns empty if there are more than a
   * million calls, or more than can be read in time.
   */
  public static Optional<List<CallSeries>> collect(
      QueryService queries, CallFilter filter, ChartSteps steps) {
    CallCollector collector = new CallCollector(filter, steps, queries.deadline(1));
    SpanPredicate isCall =
        new SpanPredicate.OnService(filter.services()::contains)
            .and(new SpanPredicate.OnKind(filter.kinds()));
    queries.observe(SpanProjection.of(steps.range(), isCall), collector);
    return collector.isIncomplete ? Optional.empty() : Optional.of(collector.series());
  }

  @Override
  public Next accept(SpanCursor span) {
    SeriesKey key = span.series();
    String operation = filter.grouping() == CallFilter.Grouping.OPERATION ? key.name() : "";
    calls
        .computeIfAbsent(key.resource().service(), any -> new TreeMap<>())
        .computeIfAbsent(operation, any -> new ArrayList<>())
        .add(
            new Call(
                span.startEpochNanos(), span.durationNanos(), key.status() == Status.Code.ERROR));
    count++;
    boolean isTimeToCheck = count % CALLS_BETWEEN_CHECKS == 1;
    isIncomplete = count > MAX_CALLS || (isTimeToCheck && deadline.isExpired());
    return isIncomplete ? Next.STOP : Next.CONTINUE;
  }

  private List<CallSeries> series() {
    List<CallSeries> series = new ArrayList<>();
    calls.forEach(
        (service, byOperation) ->
            byOperation.forEach(
                (operation, all) -> series.add(new CallSeries(service, operation, steps, all))));
    return series;
  }
}
