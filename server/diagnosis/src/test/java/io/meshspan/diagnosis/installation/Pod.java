package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.installation.Spans.nanos;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** A simulated pod, whose exporter sends a batch every five seconds. Times are seconds. */
final class Pod {

  final String name;
  final int host;
  final double startedAt;
  double slowdown = 1;
  double polledAt;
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
    List<Span> batch = new ArrayList<>();
    List<Span> running = new ArrayList<>();
    ended.forEach(span -> (span.endEpochNanos() <= nanos(now) ? batch : running).add(span));
    ended = running;
    return batch;
  }

  boolean isGone(int now) {
    return now > stopsAt && ended.isEmpty();
  }
}
