package io.meshspan.query.heatmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.meshspan.query.heatmap.Differences.Difference;
import io.meshspan.query.heatmap.Differences.Side;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ValueCountsTest {
  private static Span span(String name, Attribute... attributes) {
    return Span.builder(new TraceId(1, 1), new SpanId(1), name)
        .attributes(List.of(attributes))
        .build();
  }

  @Test
  void aRouteThatAllSlowTracesPassHasTheWholeShareAndMeasurementsHaveNone() {
    ValueCounts counts = new ValueCounts();
    Attribute measured = Attribute.of("runtime.span.allocated", 0);
    for (int i = 0; i < 6; i++) {
      counts.addSelected(List.of(span("GET /", measured), span("GET /bestsellers", measured)));
    }
    for (int i = 0; i < 100; i++) {
      counts.addOther(List.of(span("GET /"), span("GET /items")));
    }

    assertThat(counts.differences(new Side(12, 12, 6), new Side(200, 200, 100)))
        .extracting(Difference::value, Difference::selectionShare, Difference::equivalents)
        .containsExactly(tuple("GET /bestsellers", 1.0, List.of()));
  }
}
