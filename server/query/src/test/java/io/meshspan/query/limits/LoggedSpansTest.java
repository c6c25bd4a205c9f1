package io.meshspan.query.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.query.QueryService;
import io.meshspan.store.LogMergingStore;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scans of spans with a condition that log records can meet. */
final class LoggedSpansTest {
  private static final Resource SHOP = Resource.ofService("shop");
  private static final List<Attribute> OF_ANN = List.of(Attribute.of("user", "ann"));

  private final SpanStore store = new LogMergingStore(new MemoryStore(StoreLimits.ofThisJvm()));
  private final MemoryLimiter limiter = MemoryLimiter.of(1, Duration.ZERO);
  private final QueryService queries =
      QueryService.of(store).withLimiter(limiter).askedBy(new Client(new StoreWarnings()));
  private final List<Long> seen = new ArrayList<>();
  private final SpanObserver collecting =
      span -> {
        seen.add(span.traceId().low());
        return Next.CONTINUE;
      };

  private record Client(StoreWarnings warnings) implements QueryClient {
    @Override
    public boolean isActive() {
      return true;
    }
  }

  /** Trace 1 matches by its span, 2 by its record, 3 by both, and 4 not at all. */
  @BeforeEach
  void fill() {
    store.append(List.of(span(1, OF_ANN), span(2, List.of()), span(3, OF_ANN), span(4, List.of())));
    store.append(List.of(record(2), record(3)));
  }

  private static Span span(long trace, List<Attribute> attributes) {
    return Span.builder(new TraceId(0, trace), new SpanId(1), "order")
        .times(10, 20)
        .attributes(attributes)
        .resource(SHOP)
        .build();
  }

  private static Span record(long trace) {
    Event event = new Event("log", 15, OF_ANN, 0);
    return LogSpans.record(
        new TraceId(0, trace), new SpanId(2), Optional.of(new SpanId(1)), event, SHOP, 1);
  }

  private static SpanProjection ofUser(String name) {
    return SpanProjection.of(TimeRange.ALWAYS, SpanPredicate.OnAttribute.ofText("user", name));
  }

  @Test
  void eachMatchingSpanIsReportedOnce() {
    queries.observe(ofUser("ann"), collecting);

    assertThat(seen).containsExactlyInAnyOrder(1L, 2L, 3L);
    assertThat(limiter.tryEnter()).as("the permit is returned").isTrue();
  }

  @Test
  void anExpiredDeadlineStopsTheScanBeforeItsFirstMatch() {
    queries.observe(ofUser("ann"), SpanObserver.asLongAs(() -> false, collecting));

    assertThat(seen).isEmpty();
  }

  @Test
  void anObserverThatHasStoppedGetsNoFurtherSpan() {
    AtomicInteger calls = new AtomicInteger();

    queries.observe(ofUser("ann"), span -> calls.incrementAndGet() > 0 ? Next.STOP : Next.CONTINUE);

    assertThat(calls).hasValue(1);
  }

  @Test
  void onlyAScanWithAMatchingRecordNeedsAMemoryPermit() {
    assertThat(limiter.tryEnter()).isTrue();

    queries.observe(ofUser("bob"), collecting);
    assertThatThrownBy(() -> queries.observe(ofUser("ann"), collecting))
        .isInstanceOf(MemoryLimitException.class);
  }
}
