package io.meshspan.store.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.OnAttribute;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RowPredicateTest {
  private static final TraceId TRACE = new TraceId(1, 2);
  private static final SpanId ID = new SpanId(3);
  private static final List<Attribute> CODE = List.of(Attribute.of("code", "500"));

  private static SpanBuilder span() {
    return Span.builder(TRACE, ID, "GET").times(1, 2);
  }

  private static boolean mayMatch(SpanBuilder span, SpanPredicate test) {
    SpanRows rows = new SpanRows(new ChunkPool());
    rows.add(span.build());
    return new RowPredicate(test).mayMatch(rows.written().at(0));
  }

  @Test
  void findsATextInEveryPlaceAndAsANumber() {
    assertThat(
            List.of(
                span().attributes(CODE),
                span().attributes(List.of(Attribute.of("code", 500))),
                span().events(List.of(new Event("retry", 1, CODE, 0))),
                span().links(List.of(new Link(TRACE, ID, "", CODE, 0))),
                span().scope(new Scope("", "", CODE)),
                span().resource(new Resource(CODE))))
        .allMatch(span -> mayMatch(span, OnAttribute.ofText("code", "500")));
  }

  @Test
  void skipsOnlyIfEveryAlternativeIsMissing() {
    SpanPredicate missing = OnAttribute.ofText("code", "404");
    SpanPredicate named = new SpanPredicate.OnName("GET"::equals);

    assertThat(mayMatch(span().attributes(CODE), missing.and(named))).isFalse();
    assertThat(mayMatch(span().attributes(CODE), new SpanPredicate.Any(List.of(missing, named))))
        .isTrue();
  }

  @Test
  void skipsMostSpansOfTenOtherValues() {
    SpanBuilder span =
        span()
            .attributes(
                IntStream.range(0, 10).mapToObj(i -> Attribute.of("id", "m-" + i)).toList());

    assertThat(
            IntStream.range(30, 1_030)
                .filter(i -> mayMatch(span, OnAttribute.ofText("id", "m-" + i))))
        .hasSizeLessThan(100);
  }

  @Test
  void skipsASpanWithoutTheServiceNameOrStatus() {
    SpanBuilder span = span().resource(Resource.ofService("shop"));
    Set<SpanPredicate.Place> onResource = Set.of(SpanPredicate.Place.RESOURCE);

    assertThat(
            List.<SpanPredicate>of(
                new SpanPredicate.OnService("shop"::equals),
                OnAttribute.ofText(onResource, "service.name", "shop"),
                new SpanPredicate.OnName("GET"::equals),
                new SpanPredicate.OnStatus(Set.of(Status.Code.UNSET, Status.Code.OK))))
        .allMatch(test -> mayMatch(span, test));
    assertThat(
            List.<SpanPredicate>of(
                new SpanPredicate.OnService("bank"::equals),
                OnAttribute.ofText(onResource, "service.name", "bank"),
                new SpanPredicate.OnName("PUT"::equals),
                new SpanPredicate.OnStatus(Set.of(Status.Code.ERROR))))
        .noneMatch(test -> mayMatch(span, test));
  }
}
