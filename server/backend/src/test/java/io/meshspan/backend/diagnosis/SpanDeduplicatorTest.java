package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanFragment.Shared;
import io.meshspan.store.model.SpanFragment.TimeSource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SpanDeduplicatorTest {
  private static final long NOW = 1_790_000_000L * SECOND;

  private final SpanDeduplicator deduplicator = new SpanDeduplicator();

  private static SpanBuilder span(long id, SpanKind kind) {
    return Span.builder(new TraceId(1, 2), new SpanId(id), "get")
        .kind(kind)
        .resource(Resource.ofService("shop"))
        .times(NOW, NOW + SECOND);
  }

  private static Span fragment(TimeSource end) {
    return span(1, SpanKind.CLIENT)
        .times(NOW, end == TimeSource.NONE ? NOW : NOW + SECOND)
        .fragment(Optional.of(new SpanFragment(TimeSource.REPORTED, end, Shared.NO)))
        .build();
  }

  @Test
  void aSpanThatIsSentAgainWithinAMinuteCountsOnce() {
    Span client = span(1, SpanKind.CLIENT).build();
    Span server = span(1, SpanKind.SERVER).build();
    Span other = span(2, SpanKind.CLIENT).build();

    assertThat(deduplicator.filter(List.of(), NOW - 59 * SECOND)).isEmpty();
    assertThat(deduplicator.filter(List.of(client, server, client), NOW))
        .containsExactly(client, server);
    assertThat(deduplicator.filter(List.of(server, other), NOW + 59 * SECOND))
        .containsExactly(other);
  }

  @Test
  void fragmentsCountOnceWhenTheirSpanIsComplete() {
    assertThat(deduplicator.filter(List.of(fragment(TimeSource.NONE)), NOW)).isEmpty();

    assertThat(deduplicator.filter(List.of(fragment(TimeSource.REPORTED)), NOW))
        .singleElement()
        .matches(span -> span.durationNanos() == SECOND && SpanFragment.isMerged(span));
    assertThat(deduplicator.filter(List.of(fragment(TimeSource.REPORTED)), NOW)).isEmpty();
  }
}
