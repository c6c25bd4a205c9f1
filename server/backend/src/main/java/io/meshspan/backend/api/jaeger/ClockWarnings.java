package io.meshspan.backend.api.jaeger;

import io.meshspan.log.text.DurationText;
import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.ArrayValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Jaeger's warnings about spans that do not fit into their parent on another host. As in Jaeger's
 * default configuration, times are not adjusted. Clients see Jaeger's texts.
 */
final class ClockWarnings {
  /** The attribute that has the warnings of a span in OTLP. */
  static final String KEY = "@jaeger@warnings";

  private static final String SKIPPED = "; skipping clock skew adjustment";

  private ClockWarnings() {}

  /**
   * Returns the trace with warnings, and with separate ids for the halves of shared spans.
   *
   * @param ofStore added to the first span, since Jaeger's UI shows only the warnings of spans
   */
  static Trace addTo(Trace trace, List<StoreWarning> ofStore) {
    TraceTree tree = new TraceTree(SharedSpanIds.separate(trace));
    long[] skews = skews(tree);
    Map<SpanId, Integer> firstWithId = new HashMap<>();
    for (int i = 0; i < tree.size(); i++) {
      firstWithId.putIfAbsent(tree.span(i).spanId(), i);
    }
    List<Span> spans = new ArrayList<>(tree.size());
    for (int i = 0; i < tree.size(); i++) {
      Span span = tree.span(i);
      if (firstWithId.get(span.spanId()) != i) {
        span = with(span, "duplicate span IDs" + SKIPPED);
      } else if (span.parent().isPresent() && !firstWithId.containsKey(span.parent().get())) {
        span =
            with(span, "parent span ID=" + span.parent().get() + " is not in the trace" + SKIPPED);
      } else if (skews[i] != 0) {
        span =
            with(
                span,
                "clock skew adjustment disabled; not applying calculated delta of "
                    + DurationText.format(skews[i]));
      }
      spans.add(span);
    }
    ofStore.forEach(each -> spans.set(0, with(spans.get(0), each.message())));
    return new Trace(trace.id(), spans);
  }

  /** The warnings of a span, including those that it was imported with. */
  static Stream<AttributeValue> of(Span span) {
    return values(span.attributes(), KEY);
  }

  private static long[] skews(TraceTree tree) {
    long[] skews = new long[tree.size()];
    Map<Resource, String> hosts = new HashMap<>();
    IntFunction<String> hostOf =
        i -> hosts.computeIfAbsent(tree.span(i).resource(), ClockWarnings::host);
    for (int i : tree.preOrder()) {
      int parent = tree.parent(i);
      if (parent != TraceTree.NONE) {
        String host = hostOf.apply(i);
        boolean sharesClock = !host.isEmpty() && host.equals(hostOf.apply(parent));
        skews[i] = sharesClock ? skews[parent] : skew(tree.span(i), tree.span(parent));
      }
    }
    return skews;
  }

  /** The shift that centres a child in its parent, or lets a longer child start with it. */
  private static long skew(Span child, Span parent) {
    long delay = child.startEpochNanos() - parent.startEpochNanos();
    long slack = parent.durationNanos() - child.durationNanos();
    if (slack < 0) {
      return Math.max(0, -delay);
    }
    return delay >= 0 && delay <= slack ? 0 : slack / 2 - delay;
  }

  private static String host(Resource resource) {
    return Stream.of("host.id", "host.ip", "host.name")
        .flatMap(key -> values(resource.attributes(), key))
        .map(AttributeValue::text)
        .findFirst()
        .orElse("");
  }

  private static Stream<AttributeValue> values(List<Attribute> attributes, String key) {
    return attributes.stream()
        .filter(each -> each.key().equals(key))
        .flatMap(
            each ->
                each.value() instanceof ArrayValue list
                    ? list.values().stream()
                    : Stream.of(each.value()));
  }

  private static Span with(Span span, String warning) {
    List<AttributeValue> warnings =
        Stream.concat(of(span), Stream.of(new StringValue(warning))).distinct().toList();
    List<Attribute> attributes = new ArrayList<>(span.attributes());
    attributes.removeIf(each -> each.key().equals(KEY));
    attributes.add(new Attribute(KEY, new ArrayValue(warnings)));
    return span.toBuilder().attributes(attributes).build();
  }
}
