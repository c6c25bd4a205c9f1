package io.meshspan.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OverlappingTracesTest {
  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  @ParameterizedTest(name = "from minute {0} to {1}")
  @CsvSource({"30, 35, 1", "37, 38, 1", "20, 29, 0", "41, 50, 0"})
  void findsTracesThatStartedEarlier(long from, long to, int found) {
    try (SpanStore store = new MemoryStore(new StoreLimits(10, 10, 1 << 20))) {
      store.append(
          List.of(
              Span.builder(new TraceId(0, 1), new SpanId(1), "fl.round")
                  .times(30 * MINUTE, 40 * MINUTE)
                  .build()));
      List<TraceId> seen = new ArrayList<>();
      QueryService.of(store)
          .scanOverlapping(
              TraceFilter.of(new TimeRange(from * MINUTE, to * MINUTE)),
              trace -> {
                seen.add(trace.id());
                return TraceVisitor.Next.CONTINUE;
              });
      assertThat(seen).hasSize(found);
    }
  }
}
