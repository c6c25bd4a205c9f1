package io.meshspan.query.heatmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.query.heatmap.Differences.Difference;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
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
    ValueCounts counts = new ValueCounts(new OperationNames());
    Attribute measured = Attribute.of("runtime.span.allocated", 0);
    for (int i = 0; i < 6; i++) {
      counts.addSelected(List.of(span("GET /", measured), span("GET /bestsellers", measured)));
    }
    for (int i = 0; i < 100; i++) {
      counts.addOther(List.of(span("GET /"), span("GET /items")));
    }

    assertThat(counts.differences())
        .extracting(Difference::value, Difference::selectionShare, Difference::equivalents)
        .containsExactly(tuple("GET /bestsellers", 1.0, List.of()));
  }

  @Test
  void whatDescribesAFailureNeitherOutranksNorHidesItsCause() {
    ValueCounts counts = new ValueCounts(new OperationNames());
    for (int i = 0; i < 100; i++) {
      boolean isFailed = i < 5;
      Span span =
          span(
              "GET /",
              Attribute.of("http.response.status_code", isFailed ? 503 : 200),
              Attribute.of("error.type", isFailed ? "Timeout" : ""),
              Attribute.of("zone", isFailed ? "b" : "a"),
              Attribute.of("tenant", i < 10 ? "acme" : "other"));
      if (isFailed) {
        counts.addSelected(List.of(span));
      } else {
        counts.addOther(List.of(span));
      }
    }

    assertThat(counts.differences())
        .extracting(Difference::value, each -> each.equivalents().size())
        .containsExactly(tuple("b", 0), tuple("acme", 0), tuple("Timeout", 1));
  }

  @Test
  void aSampledTraceCountsForThoseThatWereDropped() {
    ValueCounts counts = new ValueCounts(new OperationNames());
    Span kept = span("GET /", Attribute.of("zone", "b"));
    Span oneIn16 =
        span("GET /", Attribute.of("zone", "a")).toBuilder().traceState("ot=th:f").build();
    for (int i = 0; i < 100; i++) {
      counts.addSelected(List.of(kept));
      counts.addOther(List.of(i < 80 ? kept : oneIn16));
    }

    assertThat(counts.differences()).extracting(Difference::restShare).containsExactly(0.2);
  }

  @Test
  void anElementOfAListIsAValue() {
    ValueCounts counts = new ValueCounts(new OperationNames());
    for (int i = 0; i < 20; i++) {
      List<AttributeValue> flags =
          List.of(new AttributeValue.StringValue("beta"), new AttributeValue.LongValue(i));
      counts.addSelected(
          List.of(span("GET /", new Attribute("flags", new AttributeValue.ArrayValue(flags)))));
      counts.addOther(List.of(span("GET /")));
    }

    assertThat(counts.differences()).extracting(Difference::value).containsExactly("beta");
  }
}
