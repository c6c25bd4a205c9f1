package io.meshspan.query.changes;

import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.StoredSpans;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Spans for a report on the seconds from 300 to 400. Second 300 is 08:05:00. Nodes are written as
 * {@code "service instance"}, and attributes as {@code "key=value; key=[a,b]"}.
 */
final class Script {
  static final int START = 300;
  static final int END = 400;

  Duration scanTime = Duration.ofHours(1);

  /** By default, all spans arrive at once, as those of an import do. */
  ToLongFunction<Span> arrival = any -> nanos(END);

  Focus focus = Focus.NONE;

  private final List<SpanBuilder> spans = new ArrayList<>();

  /** Repeats an action from second 0 to the end. */
  static void every(double seconds, DoubleConsumer action) {
    for (int i = 0; i * seconds < END; i++) {
      action.accept(i * seconds);
    }
  }

  static long nanos(double second) {
    return StoredSpans.until(second).endEpochNanos();
  }

  /** Adds a span of 10 ms, in a trace of its own. */
  SpanBuilder span(double second, String node, String name, String attributes) {
    return span(spans.size() + 1, second, 0.01, node, name).attributes(attributes(attributes));
  }

  /** Adds a span to a trace. Its ID is the length of its name. */
  SpanBuilder span(long trace, double second, double seconds, String node, String name) {
    String[] parts = node.split(" ", 3);
    String resource = "service.name=%s service.instance.id=%s %s";
    SpanBuilder span =
        Span.builder(new TraceId(1, trace), new SpanId(name.length()), name)
            .times(nanos(second), nanos(second + seconds))
            .resource(
                StoredSpans.resource(
                    resource.formatted(parts[0], parts[1], parts.length > 2 ? parts[2] : "")));
    spans.add(span);
    return span;
  }

  static List<Attribute> attributes(String text) {
    return Stream.of(text.split("; "))
        .filter(pair -> !pair.isEmpty())
        .map(pair -> pair.split("=", 2))
        .map(pair -> new Attribute(pair[0], valueOf(pair[1])))
        .toList();
  }

  private static AttributeValue valueOf(String text) {
    if (text.startsWith("[")) {
      return new AttributeValue.ArrayValue(
          Stream.of(text.substring(1, text.length() - 1).split(",")).map(Script::valueOf).toList());
    } else if (text.matches("\\d+")) {
      return new AttributeValue.LongValue(Long.parseLong(text));
    }
    return text.matches("\\d+\\.\\d+")
        ? new AttributeValue.DoubleValue(Double.parseDouble(text))
        : new AttributeValue.StringValue(text);
  }

  ChangeReport report() {
    return report(Optional.empty(), List.of());
  }

  ChangeReport report(Optional<String> service, List<TimeRange> incidents) {
    try (SpanStore store = new MemoryStore(new StoreLimits(1_000_000, 100_000, 1 << 30))) {
      List<Span> all = spans.stream().map(SpanBuilder::build).toList();
      var unused = store.append(all);
      QueryService queries = QueryService.of(store).withScanTime(scanTime);
      all.forEach(it -> queries.nodes().observe(List.of(it), arrival.applyAsLong(it)));
      TimeRange range = new TimeRange(nanos(START), nanos(END));
      return ChangeReport.of(queries, range, service, incidents, focus);
    }
  }

  /** The lines of the report, without their numbers. */
  List<String> lines() {
    return report().changes().stream().map(Change::sentence).toList();
  }

  String text() {
    return report().text(ZoneOffset.UTC);
  }
}
