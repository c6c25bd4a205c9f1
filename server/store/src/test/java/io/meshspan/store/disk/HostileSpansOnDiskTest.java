package io.meshspan.store.disk;

import static io.meshspan.store.disk.TestStores.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.HostileSpans;
import io.meshspan.store.NaiveStore;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Spans with extreme values round-trip through the columnar format and can be searched. */
@Tag("rounds")
@Tag("slow")
final class HostileSpansOnDiskTest {
  private static final StoreLimits LIMITS = new StoreLimits(100_000, 1_000, 1L << 40);

  @TempDir Path directory;

  static List<Long> seeds() {
    return LongStream.concat(
            LongStream.rangeClosed(1, Boolean.getBoolean("test.soak") ? 12 : 2),
            LongStream.of(Long.getLong("test.seed", 20_261_127L)))
        .boxed()
        .toList();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void readsEverySpanUnchangedFromMemorySegmentsAndMergedSegments(long seed) throws Exception {
    HostileSpans hostile = new HostileSpans(seed);
    NaiveStore model = new NaiveStore(LIMITS);
    DiskStoreOptions options =
        DiskStoreOptions.standard()
            .spansPerTrace(LIMITS.spansPerTrace())
            .memTableSpans(1 + hostile.random().nextInt(40));
    List<Span> sent = new ArrayList<>();
    try (DiskStore store = TestStores.open(directory, options)) {
      for (int batch = 0; batch < 60; batch++) {
        List<Span> spans = hostile.batch();
        sent.addAll(spans);
        assertThat(store.append(spans)).as("seed %d", seed).isEqualTo(model.append(spans));
      }
      assertSame(store, model, sent, hostile, seed);
      await().until(() -> store.snapshot().frozen().isEmpty());
      assertSame(store, model, sent, hostile, seed);
    }
    try (DiskStore store = TestStores.open(directory, options)) {
      assertThat(store.recovery().skipped()).as("seed %d", seed).isEmpty();
      assertSame(store, model, sent, hostile, seed);
      assertThat(store.writeError()).as("seed %d", seed).isEmpty();
    }
  }

  private static void assertSame(
      SpanStore store, NaiveStore model, List<Span> sent, HostileSpans hostile, long seed) {
    assertThat(scan(store, SpanPredicate.anything()))
        .as("seed %d", seed)
        .isEqualTo(scan(model, SpanPredicate.anything()));
    for (int i = 0; i < 25; i++) {
      Span span = sent.get(hostile.random().nextInt(sent.size()));
      assertThat(store.trace(span.traceId()))
          .as("seed %d", seed)
          .isEqualTo(model.trace(span.traceId()));
      SpanPredicate test = of(span, hostile);
      assertThat(scan(store, test)).as("seed %d, %s", seed, test).isEqualTo(scan(model, test));
      assertThat(observed(store, test))
          .as("seed %d, %s", seed, test)
          .isEqualTo(observed(model, test));
    }
    assertThat(store.keys(TimeRange.ALWAYS))
        .as("seed %d", seed)
        .isEqualTo(model.keys(TimeRange.ALWAYS));
    assertThat(store.services()).as("seed %d", seed).isEqualTo(model.services());
    assertThat(store.countByName(TimeRange.ALWAYS))
        .as("seed %d", seed)
        .isEqualTo(model.countByName(TimeRange.ALWAYS));
  }

  /** Returns a random predicate that matches this span. */
  private static SpanPredicate of(Span span, HostileSpans hostile) {
    SpanPredicate test = new SpanPredicate.OnName(span.name()::equals);
    List<SpanPredicate> ofAttributes = new ArrayList<>();
    for (Attribute attribute : span.attributes()) {
      ofAttributes.add(of(attribute, EnumSet.of(Place.SPAN)));
    }
    span.resource()
        .attributes()
        .forEach(each -> ofAttributes.add(of(each, EnumSet.of(Place.RESOURCE, Place.SPAN))));
    span.events()
        .forEach(
            event ->
                event
                    .attributes()
                    .forEach(each -> ofAttributes.add(of(each, EnumSet.allOf(Place.class)))));
    span.links()
        .forEach(
            link ->
                link.attributes()
                    .forEach(each -> ofAttributes.add(of(each, EnumSet.of(Place.LINK)))));
    if (ofAttributes.isEmpty()) {
      return test;
    }
    SpanPredicate one = ofAttributes.get(hostile.random().nextInt(ofAttributes.size()));
    return switch (hostile.random().nextInt(3)) {
      case 0 -> one;
      case 1 -> one.and(test);
      default -> new SpanPredicate.Any(List.of(one, test));
    };
  }

  private static SpanPredicate of(Attribute attribute, EnumSet<Place> places) {
    AttributeValue value = attribute.value();
    return value instanceof AttributeValue.StringValue text
        ? SpanPredicate.OnAttribute.ofText(places, attribute.key(), text.value())
        : new SpanPredicate.OnAttribute(places, attribute.key(), value::equals);
  }

  private static List<Trace> scan(SpanStore store, SpanPredicate test) {
    List<Trace> visited = new ArrayList<>();
    store.scan(
        new TraceFilter(TimeRange.ALWAYS, test),
        trace -> {
          visited.add(trace);
          return Next.CONTINUE;
        });
    return visited;
  }

  private static List<String> observed(SpanStore store, SpanPredicate test) {
    List<String> seen = new ArrayList<>();
    store.observe(
        new SpanProjection(TimeRange.ALWAYS, test, HostileSpans.KEYS),
        span -> {
          StringBuilder all = new StringBuilder(span.traceId() + " " + span.startEpochNanos());
          all.append(' ').append(span.durationNanos()).append(' ').append(span.series());
          // Reads the keys in reverse order, to show that the order does not matter.
          for (int key = HostileSpans.KEYS.size() - 1; key >= 0; key--) {
            all.append(' ').append(span.attribute(key));
          }
          seen.add(all.toString());
          return Next.CONTINUE;
        });
    seen.sort(null);
    return seen;
  }
}
