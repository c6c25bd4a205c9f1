package io.meshspan.diagnosis.installation;

import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Builds the spans of the simulated installation. */
final class Spans {
  private static final long MONDAY =
      Instant.parse("2026-09-21T00:00:00Z").getEpochSecond() * Times.SECOND;

  private Spans() {}

  static long nanos(double second) {
    return MONDAY + (long) (second * 1e9);
  }

  static int second(long nanos) {
    return (int) ((nanos - MONDAY) / Times.SECOND);
  }

  /** The resource of one run of a node. */
  static Resource process(String service, String node, int run) {
    return new Resource(
        attributes(
            "service.name",
            service,
            "service.namespace",
            service,
            "mesh.node.id",
            node,
            "service.instance.id",
            node + "/" + run));
  }

  /** A span without duration or parent. */
  static SpanBuilder span(
      Random random, Resource process, String name, double second, List<Attribute> attributes) {
    long id = random.nextLong() | 1;
    return Span.builder(new TraceId(1, id), new SpanId(id), name)
        .kind(SpanKind.INTERNAL)
        .times(nanos(second), nanos(second))
        .attributes(attributes)
        .resource(process);
  }

  /** Takes pairs of key and value. */
  static List<Attribute> attributes(Object... pairs) {
    Attribute[] attributes = new Attribute[pairs.length / 2];
    Arrays.setAll(attributes, i -> new Attribute((String) pairs[2 * i], value(pairs[2 * i + 1])));
    return List.of(attributes);
  }

  static AttributeValue value(Object value) {
    if (value instanceof AttributeValue ready) {
      return ready;
    }
    if (value instanceof List<?> list) {
      AttributeValue[] elements = new AttributeValue[list.size()];
      Arrays.setAll(elements, i -> value(list.get(i)));
      return new AttributeValue.ArrayValue(List.of(elements));
    }
    if (value instanceof Double number) {
      return new AttributeValue.DoubleValue(number);
    }
    return value instanceof Number number
        ? new AttributeValue.LongValue(number.longValue())
        : new AttributeValue.StringValue(value.toString());
  }
}
