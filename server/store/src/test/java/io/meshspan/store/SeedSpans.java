package io.meshspan.store;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Spans that fuzz tests encode. */
public final class SeedSpans {
  public static final TraceId TRACE = new TraceId(1, 2);

  private SeedSpans() {}

  public static SpanBuilder span(long id) {
    return Span.builder(TRACE, new SpanId(id), "n").times(id, id + (1L << (id % 7 * 5)));
  }

  /** Two spans that have every field and every type of value. */
  public static List<Span> everyField() {
    List<Attribute> scalars =
        List.of(
            Attribute.of("k", "é✓"),
            Attribute.of("k", 7),
            new Attribute("k", new AttributeValue.DoubleValue(0)),
            new Attribute("k", new AttributeValue.BoolValue(true)),
            new Attribute("k", new AttributeValue.EmptyValue()));
    List<Attribute> nested =
        List.of(
            new Attribute(
                "k",
                new AttributeValue.ArrayValue(
                    List.of(
                        new AttributeValue.MapValue(scalars),
                        new AttributeValue.BytesValue("AA==")))));
    return List.of(
        span(1)
            .parent(Optional.of(new SpanId(9)))
            .attributes(scalars)
            .status(new Status(Status.Code.ERROR, "m"))
            .traceState("a=b")
            .fragment(
                Optional.of(
                    new SpanFragment(
                        SpanFragment.TimeSource.REPORTED,
                        SpanFragment.TimeSource.EVENTS,
                        SpanFragment.Shared.NO,
                        List.of(7L))))
            .dropped(new Dropped(1, 2, 3))
            .build(),
        span(2)
            .parent(Optional.of(new SpanId(1)))
            .events(List.of(new Event("e", 5, nested, 1)))
            .links(
                List.of(
                    Link.to(TRACE, new SpanId(1)),
                    new Link(new TraceId(3, 4), new SpanId(5), "", scalars.subList(0, 1), 0)))
            .resource(Resource.ofService("s"))
            .build());
  }

  /** Spans whose columns repeat and correlate. */
  public static List<Span> many(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(
            id -> {
              int thread = Integer.bitCount(id * 0x9E3779B9) % 8;
              return span(id)
                  .attributes(
                      List.of(
                          Attribute.of("t", "worker-" + thread), Attribute.of("k", 31 + thread)))
                  .build();
            })
        .toList();
  }

  /** A value of this many levels: lists around an empty value. */
  public static AttributeValue nested(int levels) {
    return levels == 1
        ? new AttributeValue.EmptyValue()
        : new AttributeValue.ArrayValue(List.of(nested(levels - 1)));
  }

  public static Map<String, IntFunction<byte[]>> shapes(Function<List<Span>, byte[]> encoder) {
    Function<SpanBuilder, byte[]> one = span -> encoder.apply(List.of(span.build()));
    return Map.of(
        "many spans",
        scale -> encoder.apply(many(200 * scale)),
        "many attributes",
        scale ->
            one.apply(
                span(1)
                    .attributes(
                        IntStream.range(0, 100 * scale)
                            .mapToObj(i -> Attribute.of("k" + i, i))
                            .toList())),
        "many events",
        scale ->
            one.apply(
                span(1).events(Collections.nCopies(100 * scale, new Event("e", 1, List.of(), 0)))),
        "long string",
        scale ->
            one.apply(span(1).attributes(List.of(Attribute.of("k", "é✓".repeat(1_000 * scale))))));
  }
}
