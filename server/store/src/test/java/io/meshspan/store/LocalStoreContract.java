package io.meshspan.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.AppendOutcome.Stored;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The additional contract of single-process stores: they detect duplicates, merge fragments and
 * enforce the trace limit on append.
 */
public abstract class LocalStoreContract extends SpanStoreContract {
  private static final StoreLimits NARROW_TRACES = new StoreLimits(100_000, 9, 1L << 30);

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("rounds")
  @Tag("slow")
  void matchesTheNaiveModel(long seed) {
    GeneratedHistory history = new GeneratedHistory(seed);
    try (SpanStore store = open(NARROW_TRACES);
        SpanStore model = new NaiveStore(NARROW_TRACES)) {
      SameAnswers.assertSameHistory(store, model, history, 150);
    }
  }

  @Test
  void ignoresDuplicateBatches() {
    List<Span> batch = List.of(span(1, 10), span(2, 20));
    try (SpanStore store = open(WIDE)) {
      assertThat(store.append(batch)).isEqualTo(new Stored(2, 0, 0));
      assertThat(store.append(batch)).isEqualTo(new Stored(0, 2, 0));
      assertThat(store.trace(TRACE).orElseThrow().spans()).hasSize(2);
    }
  }

  @Test
  void aFullTraceAcceptsFragmentsOfItsSpansUpToTheirLimits() {
    try (SpanStore store = open(new StoreLimits(100, 1, 1L << 30))) {
      Span first = tag("n", "first");
      assertThat(
              store.append(
                  List.of(
                      first,
                      first.at(new SpanId(2), Optional.empty()),
                      tag("n", "x".repeat(4 << 20)))))
          .isEqualTo(new Stored(1, 0, 1, 1, List.of()));
      assertThat(store.append(IntStream.range(0, 1_024).mapToObj(i -> tag("n", "" + i)).toList()))
          .isEqualTo(new Stored(0, 1_023, 0, 1, List.of()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"012", "021", "102", "120", "201", "210"})
  void fragmentsAreMergedOnArrival(String order) {
    try (SpanStore store = open(WIDE)) {
      List<Span> completed = new ArrayList<>();
      for (int i = 0; i < 6; i++) { // each fragment twice
        completed.addAll(
            ((Stored) store.append(List.of(threeFragments().get(order.charAt(i % 3) - '0'))))
                .completed());
      }
      assertThat(completed).extracting(Span::durationNanos).containsExactly(50L);
      assertThat(store.counts()).isEqualTo(new StoreCounts(1, 1, 0));
      assertThat(store.append(List.of(span(2, 1)))).isEqualTo(new Stored(1, 0, 0));
      assertThat(store.append(List.of(tag("late", "yes").at(new SpanId(2), Optional.empty()))))
          .isEqualTo(new Stored(0, 1, 0));
    }
  }
}
