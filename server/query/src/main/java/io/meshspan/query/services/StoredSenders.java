package io.meshspan.query.services;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import io.meshspan.model.Json;
import io.meshspan.query.QueryService;
import io.meshspan.query.Rollups;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Status;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Every service that the store knows, with its spans in a time range. The counts come from the
 * store's sums by minute, so they cover whole minutes.
 *
 * @param end of the range; by default the backend's time, which a client's clock may differ from
 * @param senders the busiest first
 * @param isPartial whether quieter senders were left out
 */
public record StoredSenders(@Json.UnixNano long end, List<Sender> senders, boolean isPartial) {
  private static final int MAX_SENDERS = 2_000;
  private static final long SECOND = 1_000_000_000L;
  private static final long MINUTE = SpanRollup.MINUTE_NANOS;

  /**
   * One service.
   *
   * @param spansPerSecond in the last whole minute of the range; 0 if it has none
   * @param lastSpan the start of its newest span, in whole seconds; empty without one in these
   *     minutes
   */
  public record Sender(
      String service,
      long spanCount,
      long errorCount,
      double spansPerSecond,
      @Json.UnixNano Optional<Long> lastSpan) {}

  private static final class Sum {
    long spans;
    long errors;
    long recent;
    long lastMinute;
  }

  public static StoredSenders of(QueryService queries, TimeRange range) {
    long lastWholeMinute = range.endEpochNanos() / MINUTE - 1;
    Map<String, Sum> sums = new TreeMap<>();
    queries.services().forEach(service -> sums.put(service, new Sum()));
    new Rollups(queries)
        .forEachByService(
            range,
            any -> true,
            each -> {
              Sum sum = sums.computeIfAbsent(each.service(), any -> new Sum());
              sum.spans += each.spans();
              sum.errors += each.status() == Status.Code.ERROR ? each.spans() : 0;
              sum.recent += each.epochMinute() == lastWholeMinute ? each.spans() : 0;
              sum.lastMinute = Math.max(sum.lastMinute, each.epochMinute());
            });
    new Rollups(queries)
        .correctErrors(
            range,
            any -> true,
            (spans, more) ->
                sums.computeIfAbsent(spans.series().resource().service(), any -> new Sum())
                        .errors +=
                    more);
    Map<String, Long> lastSpans = lastSpans(queries, sums);
    return new StoredSenders(
        range.endEpochNanos(),
        sums.entrySet().stream()
            .map(
                each ->
                    new Sender(
                        each.getKey(),
                        each.getValue().spans,
                        Math.max(0, each.getValue().errors),
                        (double) each.getValue().recent / 60,
                        Optional.ofNullable(lastSpans.get(each.getKey()))))
            .sorted(Comparator.comparingLong(Sender::spanCount).reversed())
            .limit(MAX_SENDERS)
            .toList(),
        sums.size() > MAX_SENDERS);
  }

  /** Reads only the last minute of each service, and lets the store sum that up by second. */
  private static Map<String, Long> lastSpans(QueryService queries, Map<String, Sum> sums) {
    Map<Long, Set<String>> byMinute =
        sums.keySet().stream()
            .filter(service -> sums.get(service).spans > 0)
            .collect(groupingBy(service -> sums.get(service).lastMinute, toSet()));
    Map<String, Long> last = new HashMap<>();
    byMinute.forEach(
        (minute, services) -> {
          long start = minute * MINUTE;
          queries.sum(
              SpanProjection.of(
                  new TimeRange(start + 1, start + MINUTE),
                  new SpanPredicate.OnService(services::contains)),
              new SpanGrouping(start, SECOND, true, false),
              spans -> {
                long second = spans.startEpochNanos() / SECOND * SECOND;
                last.merge(spans.series().resource().service(), second, Math::max);
                return Next.CONTINUE;
              });
        });
    return last;
  }
}
