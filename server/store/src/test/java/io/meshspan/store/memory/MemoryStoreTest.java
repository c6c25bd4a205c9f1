package io.meshspan.store.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.GeneratedHistory;
import io.meshspan.store.LocalStoreContract;
import io.meshspan.store.NaiveStore;
import io.meshspan.store.SameAnswers;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreCounts;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class MemoryStoreTest extends LocalStoreContract {
  @Override
  protected SpanStore open(StoreLimits limits) {
    return new MemoryStore(limits);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("rounds")
  void matchesTheNaiveModelWhileItDropsTraces(long seed) {
    StoreLimits narrow = new StoreLimits(40, 9, 1L << 30);
    try (SpanStore store = open(narrow);
        SpanStore model = new NaiveStore(narrow)) {
      SameAnswers.assertSameHistory(store, model, new GeneratedHistory(seed), 150);
    }
  }

  @Test
  void dropsTheTraceThatWasUnchangedTheLongest() {
    try (SpanStore store = open(new StoreLimits(3, 3, 1L << 30))) {
      store.append(List.of(span(new TraceId(0, 1), 1, 10)));
      store.append(List.of(span(new TraceId(0, 2), 1, 20)));
      store.append(List.of(span(new TraceId(0, 1), 2, 30)));
      store.append(List.of(span(new TraceId(0, 3), 1, 40)));
      assertThat(store.trace(new TraceId(0, 2))).isEmpty();
      assertThat(store.counts()).isEqualTo(new StoreCounts(3, 2, 1));
    }
  }

  @Test
  void boundsMemoryByBytes() {
    try (SpanStore store = open(new StoreLimits(1_000_000, 1_000_000, 200_000))) {
      for (int i = 1; i <= 1_000; i++) {
        store.append(
            List.of(
                Span.builder(new TraceId(0, i), new SpanId(1), "x".repeat(1_000))
                    .times(i, i)
                    .build()));
      }
      assertThat(store.counts().spans()).isBetween(1L, 200L);
      assertThat(store.trace(new TraceId(0, 1_000))).isPresent();
    }
  }

  @Test
  void countsSharedResourcesOnce() {
    Resource shared = Resource.ofService("x".repeat(10_000));
    try (SpanStore store = open(new StoreLimits(1_000_000, 1_000_000, 200_000))) {
      for (int i = 1; i <= 100; i++) {
        store.append(List.of(spanOf(shared, i)));
      }
      assertThat(store.counts()).isEqualTo(new StoreCounts(100, 100, 0));
      for (int i = 101; i <= 1_000; i++) {
        store.append(List.of(spanOf(Resource.ofService(shared.service()), i)));
      }
      assertThat(store.counts().spans()).isBetween(1L, 20L);
    }
  }

  private static Span spanOf(Resource resource, int trace) {
    return Span.builder(new TraceId(0, trace), new SpanId(1), "raft.commit")
        .times(trace, trace)
        .resource(resource)
        .build();
  }

  private static Span span(TraceId trace, long id, long start) {
    return Span.builder(trace, new SpanId(id), "raft.commit").times(start, start + 5).build();
  }
}
