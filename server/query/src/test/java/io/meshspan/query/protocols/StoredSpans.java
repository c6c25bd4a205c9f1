package io.meshspan.query.protocols;

import io.meshspan.query.QueryService;
import io.meshspan.store.FoundTraces;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.stream.Stream;

/** A store that tests fill. Times are seconds; attributes are {@code key=value key=[a,b]}. */
public final class StoredSpans implements AutoCloseable {
  private static final long START = 1_800_000_000_000_000_000L;

  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 100_000, 1 << 28));
  private final QueryService queries = QueryService.of(store);
  private long spans;

  /** Appends the spans so far to another store, in one batch. */
  void copyTo(SpanStore other) {
    other.append(
        FoundTraces.search(store, TraceQuery.newest((int) spans, TimeRange.ALWAYS))
            .traces()
            .stream()
            .flatMap(trace -> trace.spans().stream())
            .toList());
  }

  public QueryService queries() {
    return queries;
  }

  public static TimeRange until(double second) {
    return new TimeRange(START, nanos(second));
  }

  private static long nanos(double second) {
    return START + (long) (second * 1e9);
  }

  public static Resource resource(String attributes) {
    return new Resource(attributes(attributes));
  }

  public static List<Attribute> attributes(String text) {
    return Stream.of(text.split(" "))
        .filter(pair -> !pair.isEmpty())
        .map(pair -> pair.split("=", 2))
        .map(pair -> new Attribute(pair[0], valueOf(pair[1])))
        .toList();
  }

  private static AttributeValue valueOf(String text) {
    return text.startsWith("[") && text.endsWith("]")
        ? new AttributeValue.ArrayValue(
            Stream.of(text.substring(1, text.length() - 1).split(","))
                .map(StoredSpans::valueOf)
                .toList())
        : new AttributeValue.StringValue(text);
  }

  public Span add(double second, Resource resource, String name, String attributes) {
    return add(second, resource, name, SpanKind.INTERNAL, attributes);
  }

  public Span add(double second, Resource resource, String name, SpanKind kind, String attributes) {
    Span span =
        Span.builder(new TraceId(0, ++spans), new SpanId(1), name)
            .times(nanos(second), nanos(second) + 1_000_000)
            .kind(kind)
            .resource(resource)
            .attributes(attributes(attributes))
            .build();
    store.append(List.of(span));
    queries.nodes().observe(List.of(span));
    return span;
  }

  @Override
  public void close() {
    store.close();
  }
}
