package io.meshspan.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.AppendOutcome.Refused;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanFragment.Shared;
import io.meshspan.store.model.SpanFragment.TimeSource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of every {@link SpanStore}; see also {@link LocalStoreContract}. */
public abstract class SpanStoreContract extends SpanSearchContract {
  /** A store with slow appends overrides this with a smaller number. */
  protected int batchesPerWriter() {
    return 200;
  }

  /**
   * One fixed seed, or twenty in a soak run, plus that of -Dtest.seed. Test names show the seed.
   */
  public static List<Long> seeds() {
    List<Long> seeds = new ArrayList<>();
    for (long seed = 1; seed <= (Boolean.getBoolean("test.soak") ? 20 : 1); seed++) {
      seeds.add(seed);
    }
    seeds.add(Long.getLong("test.seed", 20_261_127L));
    return seeds;
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("rounds")
  void answersAsTheNaiveModel(long seed) {
    GeneratedHistory history = new GeneratedHistory(seed);
    Set<List<Object>> known = new HashSet<>();
    try (SpanStore store = open(WIDE);
        SpanStore model = new NaiveStore(WIDE)) {
      for (int step = 0; step < 8; step++) {
        List<Span> batch =
            IntStream.range(0, 10)
                .mapToObj(any -> history.batch())
                .flatMap(List::stream)
                .filter(span -> known.add(List.of(span.traceId(), span.identity())))
                .toList();
        assertThat(store.append(batch)).isEqualTo(model.append(batch));
        SameAnswers.assertSameResults(store, model, history);
        assertThat(store.counts()).isEqualTo(model.counts());
      }
    }
  }

  @Test
  void showsASpanThatWasSentTwiceOnce() {
    try (SpanStore store = open(WIDE)) {
      store.append(List.of(span(1, 10), span(2, 20)));
      store.append(List.of(span(2, 20), span(3, 30)));
      assertThat(store.trace(TRACE).orElseThrow().spans())
          .containsExactly(span(1, 10), span(2, 20), span(3, 30));
      assertThat(SameAnswers.observed(store, TraceFilter.of(TimeRange.ALWAYS), List.of()))
          .hasSize(3);
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("rounds")
  void findsTheSameCallsAsTheNaiveModel(long seed) {
    Random random = new Random(seed);
    NaiveStore model = new NaiveStore(WIDE);
    try (SpanStore store = open(WIDE)) {
      List<Span> batch = new ArrayList<>();
      // Span ids are unique. A child may arrive before its parent, or have a missing parent.
      for (int id = 1; id <= 200; id++) {
        SpanId spanId = new SpanId(id);
        SpanId parent = new SpanId(1 + random.nextInt(200));
        Span span =
            Span.builder(new TraceId(0, 1 + random.nextInt(6)), spanId, "raft.commit")
                .times(1_000 + random.nextInt(500), 2_000)
                .parent(Optional.of(parent).filter(any -> !any.equals(spanId)))
                .resource(Resource.ofService("node-" + random.nextInt(4)))
                .build();
        batch.add(span);
        if (id % 20 == 0 || random.nextInt(200) < batchesPerWriter()) {
          store.append(batch);
          model.append(batch);
          batch.clear();
        }
        if (id % 20 == 0) {
          TimeRange range = new TimeRange(1_000 + random.nextInt(200), 1_300 + random.nextInt(200));
          assertThat(SameAnswers.calls(store, range))
              .as("seed %d", seed)
              .isEqualTo(SameAnswers.calls(model, range));
        }
      }
      assertThat(SameAnswers.calls(store, TimeRange.ALWAYS))
          .isEqualTo(SameAnswers.calls(model, TimeRange.ALWAYS))
          .isNotEmpty();
    }
  }

  @Test
  void stopsAScanWhenTheVisitorDoes() {
    try (SpanStore store = open(WIDE)) {
      for (int i = 1; i <= 9; i++) {
        store.append(List.of(of(new TraceId(0, i), 1, i)));
      }
      List<Trace> visited = new ArrayList<>();
      store.scan(
          TraceFilter.of(TimeRange.ALWAYS),
          trace -> {
            visited.add(trace);
            return visited.size() == 2 ? Next.STOP : Next.CONTINUE;
          });
      assertThat(visited).extracting(Trace::startEpochNanos).containsExactly(9L, 8L);
    }
  }

  @Test
  void visitsATraceThatChangesDuringAScanOnce() {
    try (SpanStore store = open(WIDE)) {
      for (int i = 1; i < 30; i++) {
        store.append(List.of(of(new TraceId(0, i), 1, 1_000 + i)));
      }
      List<TraceId> visitedIds = new ArrayList<>();
      store.scan(
          TraceFilter.of(TimeRange.ALWAYS),
          trace -> {
            // Some of them are in memory, some in segments.
            store.append(List.of(of(trace.id(), 2, 100)));
            visitedIds.add(trace.id());
            return Next.CONTINUE;
          });
      assertThat(visitedIds).hasSize(29).doesNotHaveDuplicates();
    }
  }

  @Test
  void keepsEveryFieldOfASpan() {
    AttributeValue nested =
        new AttributeValue.MapValue(
            List.of(
                new Attribute("yes", new AttributeValue.BoolValue(true)),
                new Attribute("half", new AttributeValue.DoubleValue(0.5)),
                new Attribute("raw", AttributeValue.BytesValue.of(new byte[] {0, -1})),
                new Attribute(
                    "list",
                    new AttributeValue.ArrayValue(
                        List.of(
                            new AttributeValue.LongValue(Long.MIN_VALUE),
                            new AttributeValue.StringValue("x"),
                            new AttributeValue.EmptyValue())))));
    Span span =
        Span.builder(TRACE, new SpanId(7), "raft.commit")
            .times(1_700_000_000_000_000_001L, 1_700_000_000_000_000_999L)
            .parent(Optional.of(new SpanId(6)))
            .kind(SpanKind.CLIENT)
            .status(new Status(Status.Code.ERROR, "lost the leader"))
            .attributes(List.of(new Attribute("nested", nested)))
            .events(List.of(new Event("vote", 12, List.of(Attribute.of("peer", "node-2")), 1)))
            .links(List.of(new Link(new TraceId(0, 9), new SpanId(9), "a=b", List.of(), 2)))
            .traceState("m=1")
            .flags(0x101)
            .dropped(new Dropped(1, 2, 3))
            .scope(new Scope("io.meshspan", "0.1", List.of(Attribute.of("s", 1))))
            .resource(Resource.ofService("node-1"))
            .build();
    try (SpanStore store = open(WIDE)) {
      store.append(List.of(span));
      assertThat(store.trace(TRACE)).contains(new Trace(TRACE, List.of(span)));
    }
  }

  @Test
  void clientAndServerThatShareASpanIdAreTwoSpans() {
    Span client =
        Span.builder(TRACE, new SpanId(1), "call").times(1, 9).kind(SpanKind.CLIENT).build();
    Span server =
        Span.builder(TRACE, new SpanId(1), "call").times(2, 8).kind(SpanKind.SERVER).build();
    try (SpanStore store = open(WIDE)) {
      store.append(List.of(client, server));
      assertThat(store.trace(TRACE).orElseThrow().spans()).containsExactly(client, server);
    }
  }

  @Test
  void aLateSpanMovesTheStartOfItsTrace() {
    try (SpanStore store = open(WIDE)) {
      store.append(List.of(span(2, 500)));
      store.append(List.of(of(new TraceId(2, 2), 1, 300)));
      store.append(List.of(span(1, 100)));
      FoundTraces all = FoundTraces.search(store, TraceQuery.newest(10, TimeRange.ALWAYS));
      assertThat(all.traces())
          .extracting(trace -> trace.id().low() + "@" + trace.startEpochNanos())
          .containsExactly("2@300", "1@100");
    }
  }

  @Test
  void rejectsBatchesAfterCloseWhichIsIdempotent() {
    SpanStore store = open(WIDE);
    store.close();
    store.close();
    assertThat(store.append(List.of(span(1, 1))))
        .isEqualTo(new Refused(AppendOutcome.Reason.CLOSED));
  }

  @ParameterizedTest
  @ValueSource(strings = {"012", "021", "102", "120", "201", "210"})
  void fragmentsMakeOneSpanInAnyOrder(String order) {
    try (SpanStore store = open(WIDE)) {
      for (int i = 0; i < 6; i++) { // each fragment twice
        store.append(List.of(threeFragments().get(order.charAt(i % 3) - '0')));
      }
      TraceQuery query = TraceQuery.newest(9, new TimeRange(10, 10));
      assertThat(
              FoundTraces.search(
                      store,
                      query
                          .having(SpanPredicate.OnAttribute.ofText("done", "yes"))
                          .having(SpanPredicate.OnAttribute.ofText("late", "yes"))
                          .withDuration(50, 50))
                  .traces())
          .hasSize(1);
      assertThat(FoundTraces.search(store, query.withDuration(0, 1)).traces()).isEmpty();
      assertThat(store.services()).containsExactly("shop");
      assertThat(store.operations("shop")).containsExactly(new Operation("job", SpanKind.CLIENT));
    }
  }

  static List<Span> threeFragments() {
    return List.of(
        fragment("job", TimeSource.REPORTED, TimeSource.NONE).times(10, 10).build(),
        fragment("job", TimeSource.REPORTED, TimeSource.REPORTED)
            .times(10, 60)
            .kind(SpanKind.CLIENT)
            .resource(Resource.ofService("shop"))
            .attributes(List.of(Attribute.of("done", "yes")))
            .build(),
        tag("late", "yes"));
  }

  @Test
  void aLaterFragmentChangesATagAndARetriedOneDoesNot() {
    try (SpanStore store = open(WIDE)) {
      store.append(List.of(tag("state", "running"), tag("state", "done")));
      store.append(List.of(tag("state", "running")));
      assertThat(store.trace(TRACE).orElseThrow().spans())
          .flatExtracting(Span::attributes)
          .containsExactly(Attribute.of("state", "done"));
    }
  }

  @Test
  void fragmentsOfOtherSidesStaySeparate() {
    SpanBuilder span = fragment("get", TimeSource.REPORTED, TimeSource.NONE);
    List<Span> sides =
        List.of(
            span.kind(SpanKind.CLIENT).resource(Resource.ofService("shop")).build(),
            span.kind(SpanKind.SERVER).build(),
            span.resource(Resource.ofService("stock"))
                .attributes(List.of(Attribute.of("network.local.address", "10.0.0.1")))
                .build(),
            span.attributes(List.of(Attribute.of("network.local.address", "10.0.0.2"))).build(),
            span.fragment(
                    Optional.of(new SpanFragment(TimeSource.REPORTED, TimeSource.NONE, Shared.YES)))
                .build());
    try (SpanStore store = open(WIDE)) {
      store.append(sides);
      assertThat(store.trace(TRACE).orElseThrow().spans())
          .containsExactlyInAnyOrderElementsOf(sides);
    }
  }

  @Test
  void aFragmentDoesNotChangeAWholeSpan() {
    try (SpanStore store = open(WIDE)) {
      store.append(List.of(span(1, 1)));
      store.append(List.of(tag("late", "yes")));
      assertThat(store.trace(TRACE).orElseThrow().spans()).containsExactly(span(1, 1));
    }
  }

  private static SpanBuilder fragment(String name, TimeSource start, TimeSource end) {
    return Span.builder(TRACE, new SpanId(1), name)
        .fragment(Optional.of(new SpanFragment(start, end, Shared.NO)));
  }

  static Span tag(String key, String value) {
    return fragment("", TimeSource.NONE, TimeSource.NONE)
        .times(900, 900)
        .attributes(List.of(Attribute.of(key, value)))
        .build();
  }

  @Test
  void readersSeeCompleteBatchesDuringWrites() throws Exception {
    int writers = 3;
    int batches = batchesPerWriter();
    ExecutorService pool = Executors.newFixedThreadPool(writers + 1);
    try (SpanStore store = open(WIDE)) {
      List<Future<?>> done = new ArrayList<>();
      for (int writer = 1; writer <= writers; writer++) {
        TraceId id = new TraceId(9, writer);
        done.add(
            pool.submit(
                () -> {
                  for (int i = 0; i < batches; i++) {
                    store.append(List.of(of(id, 2 * i + 1, i + 1), of(id, 2 * i + 2, i + 1)));
                  }
                }));
      }
      Future<Integer> odd = pool.submit(() -> traceStatesOfOddSize(store, batches * writers));
      for (Future<?> each : done) {
        each.get();
      }
      assertThat(odd.get()).isZero();
      assertThat(store.counts().spans()).isEqualTo(2L * batches * writers);
    } finally {
      pool.shutdownNow();
    }
  }

  private static int traceStatesOfOddSize(SpanStore store, int searches) {
    int odd = 0;
    for (int i = 0; i < searches; i++) {
      for (Trace trace :
          FoundTraces.search(store, TraceQuery.newest(10, TimeRange.ALWAYS)).traces()) {
        odd += trace.spans().size() % 2;
      }
    }
    return odd;
  }

  static Span span(long id, long start) {
    return of(TRACE, id, start);
  }

  private static Span of(TraceId trace, long id, long start) {
    return Span.builder(trace, new SpanId(id), "raft.commit").times(start, start + 5).build();
  }
}
