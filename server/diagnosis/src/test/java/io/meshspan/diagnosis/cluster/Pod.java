package io.meshspan.diagnosis.cluster;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;

/** A simulated pod, whose exporter sends a batch every five seconds. Times are seconds. */
final class Pod {
  static final long START = 1_790_000_000_000_000_000L;

  final String name;
  final int host;
  final double startedAt;
  double slowdown = 1;
  double stopsAt = Double.POSITIVE_INFINITY;

  private final Resource resource;
  private final double clockError;
  private final int phase;
  private List<Span> ended = new ArrayList<>();

  /**
   * Starts a pod.
   *
   * @param more further attributes of its resource, as pairs of key and value
   */
  Pod(String service, String name, double now, Random random, String... more) {
    this.name = name;
    this.startedAt = now;
    this.host = random.nextInt(20);
    this.clockError = random.nextGaussian() * 0.002;
    this.phase = random.nextInt(5);
    List<Attribute> attributes = new ArrayList<>();
    attributes.add(Attribute.of("service.name", service));
    attributes.add(
        Attribute.of(
            "service.instance.id", new UUID(random.nextLong(), random.nextLong()).toString()));
    attributes.add(Attribute.of("k8s.pod.name", name));
    attributes.add(Attribute.of("process.pid", 1));
    for (int i = 0; i < more.length; i += 2) {
      attributes.add(Attribute.of(more[i], more[i + 1]));
    }
    this.resource = new Resource(attributes);
  }

  static long nanos(double seconds) {
    return START + (long) (seconds * 1e9);
  }

  SpanBuilder span(TraceId trace, String operation, SpanKind kind, double start, double length) {
    return Span.builder(trace, new SpanId(2), operation)
        .kind(kind)
        .resource(resource)
        .times(nanos(start + clockError), nanos(start + length + clockError));
  }

  void record(SpanBuilder builder, SpanId id) {
    Span span = builder.build();
    ended.add(span.at(id, span.parent()));
  }

  /** The batch of this second; often empty. */
  List<Span> export(int now) {
    if (ended.isEmpty() || now % 5 != phase) {
      return List.of();
    }
    Map<Boolean, List<Span>> byEnd =
        ended.stream()
            .collect(Collectors.partitioningBy(span -> span.endEpochNanos() <= nanos(now)));
    ended = new ArrayList<>(byEnd.get(false));
    return byEnd.get(true);
  }

  boolean isGone(int now) {
    return now > stopsAt && ended.isEmpty();
  }
}
