package io.meshspan.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Asserts that a store returns the same results as a reference model. */
public final class SameAnswers {
  private static final List<String> KEYS = List.of("raft.term", "unheard.of");
  private static final long STEP = 50_000_000_000L;

  private SameAnswers() {}

  /** Appends generated batches to both, and compares query results after each batch. */
  public static void assertSameHistory(
      SpanStore store, SpanStore model, GeneratedHistory history, int batches) {
    for (int step = 0; step < batches; step++) {
      List<Span> batch = history.batch();
      assertThat(store.append(batch)).isEqualTo(model.append(batch));
      assertSameAnswers(store, model, history);
    }
  }

  private static void assertSameAnswers(
      SpanStore store, SpanStore model, GeneratedHistory history) {
    assertSameResults(store, model, history);
    assertThat(store.counts()).isEqualTo(model.counts());
  }

  /**
   * Runs the same generated queries on both. Does not compare the counts of traces and dropped
   * spans.
   */
  public static void assertSameResults(SpanStore store, SpanStore model, GeneratedHistory history) {
    TraceQuery query = history.query();
    assertThat(FoundTraces.search(store, query))
        .as("%s", query)
        .isEqualTo(FoundTraces.search(model, query));
    TraceFilter filter = history.filter();
    List<Trace> visited = visited(store, filter);
    assertThat(visited).as("%s", filter).containsAll(visited(model, filter));
    assertThat(visited).doesNotHaveDuplicates().isSortedAccordingTo(NaiveStore.NEWEST_FIRST);
    assertThat(observed(store, filter, KEYS))
        .as("%s", filter)
        .containsExactlyInAnyOrderElementsOf(observed(model, filter, KEYS));
    assertSameSums(store, model, filter);
    assertThat(counted(store, filter)).as("%s", filter).isEqualTo(counted(model, filter));
    assertThat(sampled(store, filter))
        .as("%s", filter)
        .containsAll(sampled(model, filter))
        .allMatch(new TraceIdSample(2)::contains);
    assertSameSampleAndSlowest(store, model, SpanProjection.of(filter.range(), filter.predicate()));
    TraceId id = history.traceId();
    assertThat(store.trace(id)).isEqualTo(model.trace(id));
    assertThat(store.contains(id)).isEqualTo(model.contains(id));
    assertThat(store.earliestStart()).isEqualTo(model.earliestStart());
    Set<TraceId> ids = new HashSet<>(List.of(id, history.traceId(), history.traceId()));
    assertThat(traces(store, List.copyOf(ids))).isEqualTo(traces(model, List.copyOf(ids)));
    assertThat(store.linksTo(ids)).containsExactlyInAnyOrderElementsOf(model.linksTo(ids));
    assertThat(store.services()).isEqualTo(model.services());
    assertThat(store.operations("node-1")).isEqualTo(model.operations("node-1"));
    assertThat(store.operationsByService()).isEqualTo(model.operationsByService());
    TimeRange range = history.range();
    assertThat(store.countByName(range)).isEqualTo(model.countByName(range));
    assertThat(store.countSpans(range)).isEqualTo(model.countSpans(range));
    assertThat(store.keys(range)).containsAll(model.keys(range));
    assertThat(model.keys(TimeRange.ALWAYS)).containsAll(store.keys(range));
    assertThat(summed(store.rollups(range))).isEqualTo(summed(model.rollups(range)));
    assertThat(summed(byService(store, range))).isEqualTo(summed(byService(model, range)));
    int distinct = summed(model.rollups(range)).size();
    if (distinct > 0) {
      assertThat(store.rollups(range, distinct - 1)).isEmpty();
    }
    assertThat(summed(byName(store, range))).isEqualTo(summed(byName(model, range)));
    assertThat(store.counts().spans()).isEqualTo(model.counts().spans());
  }

  private static List<Trace> traces(SpanStore of, List<TraceId> ids) {
    List<Trace> traces = new ArrayList<>();
    of.traces(
        ids,
        trace -> {
          traces.add(trace);
          return TraceVisitor.Next.CONTINUE;
        });
    return traces;
  }

  private static void assertSameSampleAndSlowest(
      SpanStore store, SpanStore model, SpanProjection spans) {
    TraceIdSample half = new TraceIdSample(2);
    assertThat(maxDurations(observer -> store.observeSample(spans, half, observer)))
        .isEqualTo(maxDurations(observer -> model.observeSample(spans, half, observer)));
    assertThat(maxDurations(observer -> store.observeSlowest(spans, 2, observer)).stream().limit(2))
        .containsExactlyElementsOf(
            maxDurations(observer -> model.observe(spans, observer)).stream().limit(2).toList());
  }

  /** The duration of each trace's slowest span in a scan, slowest first. */
  private static List<Long> maxDurations(Consumer<SpanObserver> scan) {
    Map<TraceId, Long> byTrace = new HashMap<>();
    scan.accept(
        span -> {
          byTrace.merge(span.traceId(), span.durationNanos(), Math::max);
          return TraceVisitor.Next.CONTINUE;
        });
    return byTrace.values().stream().sorted(Comparator.reverseOrder()).toList();
  }

  private static List<SpanRollup> byName(SpanStore of, TimeRange range) {
    SpanRollups sums = SpanRollups.byName();
    of.forEachRollupByName(range, name -> name.hashCode() % 3 != 0, sums::add);
    return sums.toList();
  }

  private static List<SpanRollup> byService(SpanStore of, TimeRange range) {
    SpanRollups sums = SpanRollups.byService(name -> true);
    of.forEachRollupByService(range, name -> name.hashCode() % 3 != 0, sums::add);
    return sums.toList();
  }

  private static Map<List<Object>, List<Long>> summed(List<SpanRollup> rollups) {
    Map<List<Object>, List<Long>> sums = new HashMap<>();
    for (SpanRollup each : rollups) {
      List<Object> key =
          List.of(each.epochMinute(), each.service(), each.name(), each.kind(), each.status());
      List<Long> sum = new ArrayList<>(List.of(each.spans(), each.durationNanos()));
      for (int bucket = 0; bucket < 65; bucket++) {
        sum.add(bucket < each.durations().size() ? each.durations().get(bucket) : 0L);
      }
      sums.merge(key, sum, SameAnswers::plus);
    }
    return sums;
  }

  private static List<Long> plus(List<Long> a, List<Long> b) {
    List<Long> sum = new ArrayList<>();
    for (int i = 0; i < a.size(); i++) {
      sum.add(a.get(i) + b.get(i));
    }
    return sum;
  }

  public static List<List<Object>> observed(
      SpanStore store, TraceFilter filter, List<String> keys) {
    List<List<Object>> observed = new ArrayList<>();
    store.observe(
        new SpanProjection(filter.range(), filter.predicate(), keys),
        span -> {
          observed.add(
              List.of(
                  span.series(),
                  span.startEpochNanos(),
                  span.durationNanos(),
                  span.traceId(),
                  attributes(span, keys)));
          return Next.CONTINUE;
        });
    return observed;
  }

  public static Map<String, Integer> calls(SpanStore store, TimeRange range) {
    Map<String, Integer> calls = new TreeMap<>();
    store.calls(
        range,
        (caller, callee, count) -> {
          calls.merge(caller + " -> " + callee, (int) count, Integer::sum);
          return Next.CONTINUE;
        });
    store.calls(
        range,
        new ServiceCallObserver() {
          @Override
          public Next accept(String caller, String callee, long count) {
            calls.merge(caller + " -> " + callee, (int) count, Integer::sum);
            return Next.CONTINUE;
          }

          @Override
          public String nameOf(Resource resource) {
            return "process " + resource.attributes();
          }
        });
    return calls;
  }

  /** The number of matching spans in each step that has some. */
  public static Map<Long, Long> counted(SpanStore store, TraceFilter filter) {
    Map<Long, Long> counts = new HashMap<>();
    store.count(
        filter.range(),
        filter.predicate(),
        STEP,
        (time, spans) -> {
          if (spans > 0) {
            counts.merge((time - filter.range().startEpochNanos()) / STEP, spans, Long::sum);
          }
          return Next.CONTINUE;
        });
    return counts;
  }

  public static List<Trace> visited(SpanStore store, TraceFilter filter) {
    List<Trace> visited = new ArrayList<>();
    store.scan(
        filter,
        trace -> {
          visited.add(trace);
          return Next.CONTINUE;
        });
    return visited;
  }

  private static List<Optional<AttributeValue>> attributes(SpanCursor span, List<String> keys) {
    return IntStream.range(0, keys.size()).mapToObj(span::attribute).toList();
  }

  /** Each may split groups differently, but the totals per group must be equal. */
  public static void assertSameSums(SpanStore store, SpanStore model, TraceFilter filter) {
    for (boolean bySeries : List.of(true, false)) {
      assertThat(sums(store, filter, bySeries))
          .as("%s", filter)
          .isEqualTo(sums(model, filter, bySeries));
    }
  }

  private record Sum(long count, long minNanos, long maxNanos, float totalNanos) {}

  private static Map<List<Object>, Sum> sums(
      SpanStore store, TraceFilter filter, boolean bySeries) {
    long origin = filter.range().startEpochNanos();
    Map<List<Object>, Sum> sums = new HashMap<>();
    Map<List<Object>, Double> totals = new HashMap<>();
    store.sum(
        new SpanProjection(filter.range(), filter.predicate(), KEYS),
        new SpanGrouping(origin, STEP, bySeries, true, /* needsExactStart= */ !bySeries),
        span -> {
          List<Object> group =
              List.of(
                  bySeries ? span.series() : "all",
                  attributes(span, KEYS),
                  (span.startEpochNanos() - origin) / STEP,
                  SpanRollup.bucket(span.durationNanos()));
          float total = totals.merge(group, span.totalNanos(), Double::sum).floatValue();
          sums.merge(
              group,
              new Sum(span.count(), span.minNanos(), span.durationNanos(), total),
              (a, b) ->
                  new Sum(
                      a.count() + b.count(),
                      Math.min(a.minNanos(), b.minNanos()),
                      Math.max(a.maxNanos(), b.maxNanos()),
                      total));
          return Next.CONTINUE;
        });
    return sums;
  }

  private static Set<TraceId> sampled(SpanStore store, TraceFilter filter) {
    Set<TraceId> ids = new HashSet<>();
    store.sample(
        filter,
        new TraceIdSample(2),
        trace -> {
          ids.add(trace.id());
          return Next.CONTINUE;
        });
    return ids;
  }
}
