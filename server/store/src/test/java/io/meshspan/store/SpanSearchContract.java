package io.meshspan.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.requests.StatusCodes;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The part of {@link SpanStoreContract} that says which spans a {@link SpanPredicate} finds. */
public abstract class SpanSearchContract {
  static final StoreLimits WIDE = new StoreLimits(100_000, 50_000, 1L << 30);
  static final TraceId TRACE = new TraceId(1, 1);

  /** Opens an empty store with these limits. */
  protected abstract SpanStore open(StoreLimits limits);

  @Test
  void findsSpansByTheirFields() {
    try (SpanStore store = open(WIDE)) {
      for (int i = 1; i <= 3; i++) {
        store.append(
            List.of(
                Span.builder(new TraceId(0, i), new SpanId(1), "a")
                    .status(i == 1 ? Status.UNSET : new Status(Status.Code.ERROR, "m" + i))
                    .traceState("s=" + i)
                    .scope(new Scope("lib" + i, "", List.of()))
                    .events(
                        List.of(
                            new Event("e", 1, List.of(), 0), new Event("e" + i, 1, List.of(), 0)))
                    .build()));
      }
      Map.<SpanPredicate, List<Long>>of(
              new SpanPredicate.OnStatus(Set.of(Status.Code.OK, Status.Code.UNSET)),
              List.of(1L),
              new SpanPredicate.OnStatus(Set.of(Status.Code.ERROR)),
              List.of(2L, 3L),
              new SpanPredicate.OnText(TextField.STATUS_MESSAGE, "m3"),
              List.of(3L),
              new SpanPredicate.OnScope(scope -> scope.name().equals("lib2")),
              List.of(2L),
              new SpanPredicate.OnText(TextField.TRACE_STATE, "s=2"),
              List.of(2L),
              new SpanPredicate.OnText(TextField.EVENT_NAME, "e3"),
              List.of(3L))
          .forEach(
              (predicate, ids) -> {
                TraceQuery query = TraceQuery.newest(9, TimeRange.ALWAYS).having(predicate);
                assertThat(FoundTraces.search(store, query).traces())
                    .as("%s", predicate)
                    .extracting(trace -> trace.id().low())
                    .containsExactlyInAnyOrderElementsOf(ids);
              });
    }
  }

  @Test
  void findsSpansByTheirOutcomeAndOperation() {
    Attribute order = Attribute.of("url.path", "/orders/17");
    List<Span> spans =
        List.of(
            request(1, "GET", Status.Code.UNSET, order, Attribute.of("http.status_code", 200)),
            request(2, "GET", Status.Code.UNSET, order, Attribute.of("status", "503")),
            request(3, "GET", Status.Code.ERROR, order, Attribute.of("http.status_code", 404)),
            request(4, "GET /orders/5", Status.Code.ERROR),
            request(
                5, "POST", Status.Code.ERROR, order, Attribute.of("rpc.status_code", "NotFound")),
            request(6, "GET", Status.Code.UNSET, Attribute.of("grpc.status_code", 13)),
            request(7, "GET /orders/{id}", Status.Code.OK, Attribute.of("rpc.status_code", "OK")));
    try (SpanStore store = open(WIDE)) {
      store.append(spans);
      Map.<SpanPredicate, List<Long>>of(
              SpanPredicate.failure(),
              List.of(2L, 4L, 6L),
              new SpanPredicate.Not(SpanPredicate.failure()),
              List.of(1L, 3L, 5L, 7L),
              SpanPredicate.ofOperation("GET /orders/{id}"),
              List.of(1L, 2L, 4L, 7L),
              SpanPredicate.ofOperation("GET /orders/5"),
              List.of(4L),
              SpanPredicate.ofOperation("GET"),
              List.of(3L, 6L))
          .forEach(
              (predicate, ids) -> {
                TraceQuery query = TraceQuery.newest(9, TimeRange.ALWAYS).having(predicate);
                assertThat(FoundTraces.search(store, query).traces())
                    .extracting(trace -> trace.id().low())
                    .containsExactlyInAnyOrderElementsOf(ids);
                List<Long> summed = new ArrayList<>();
                store.sum(
                    new SpanProjection(TimeRange.ALWAYS, predicate, StatusCodes.KEYS),
                    SpanGrouping.WHOLE_RANGE,
                    group -> {
                      summed.add(group.traceId().low());
                      return TraceVisitor.Next.CONTINUE;
                    });
                assertThat(summed).containsExactlyInAnyOrderElementsOf(ids);
              });
    }
  }

  private static Span request(long id, String name, Status.Code status, Attribute... attributes) {
    return Span.builder(new TraceId(0, id), new SpanId(1), name)
        .kind(SpanKind.SERVER)
        .status(new Status(status, ""))
        .attributes(List.of(attributes))
        .build();
  }

  @Test
  void oneSpanMustMeetAllConditions() {
    Span failed =
        Span.builder(TRACE, new SpanId(1), "raft.commit")
            .times(1, 2)
            .status(new Status(Status.Code.ERROR, ""))
            .build();
    Span tagged =
        Span.builder(TRACE, new SpanId(2), "raft.commit")
            .times(1, 2)
            .attributes(List.of(Attribute.of("raft.term", 7)))
            .build();
    try (SpanStore store = open(WIDE)) {
      store.append(List.of(failed, tagged));
      TraceQuery any = TraceQuery.newest(10, TimeRange.ALWAYS);
      assertThat(
              FoundTraces.search(
                      store, any.having(SpanPredicate.OnAttribute.ofText("raft.term", "7")))
                  .traces())
          .hasSize(1);
      assertThat(
              FoundTraces.search(
                      store, any.having(new SpanPredicate.OnStatus(Set.of(Status.Code.ERROR))))
                  .traces())
          .hasSize(1);
      assertThat(
              FoundTraces.search(
                      store,
                      any.having(new SpanPredicate.OnStatus(Set.of(Status.Code.ERROR)))
                          .having(SpanPredicate.OnAttribute.ofText("raft.term", "7")))
                  .traces())
          .isEmpty();
    }
  }
}
