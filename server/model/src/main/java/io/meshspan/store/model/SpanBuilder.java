package io.meshspan.store.model;

import java.util.List;
import java.util.Optional;

/** Builds a {@link Span}. Not thread-safe. */
public final class SpanBuilder {
  private static final Resource EMPTY_RESOURCE = new Resource(List.of());

  private final TraceId traceId;
  private String name;
  private SpanId spanId;
  private long startEpochNanos = 1;
  private long endEpochNanos = 1;
  private Optional<SpanId> parent = Optional.empty();
  private SpanKind kind = SpanKind.UNSPECIFIED;
  private Status status = Status.UNSET;
  private List<Attribute> attributes = List.of();
  private List<Event> events = List.of();
  private List<Link> links = List.of();
  private String traceState = "";
  private int flags = 0;
  private Dropped dropped = Dropped.NOTHING;
  private Scope scope = Scope.UNKNOWN;
  private Resource resource = EMPTY_RESOURCE;
  private Optional<SpanFragment> fragment = Optional.empty();

  SpanBuilder(TraceId traceId, SpanId spanId, String name) {
    this.traceId = traceId;
    this.spanId = spanId;
    this.name = name;
  }

  /** Sets start and end, in nanoseconds since 1970. */
  public SpanBuilder times(long startEpochNanos, long endEpochNanos) {
    this.startEpochNanos = startEpochNanos;
    this.endEpochNanos = endEpochNanos;
    return this;
  }

  SpanBuilder spanId(SpanId spanId) {
    this.spanId = spanId;
    return this;
  }

  public SpanBuilder parent(Optional<SpanId> parent) {
    this.parent = parent;
    return this;
  }

  public SpanBuilder name(String name) {
    this.name = name;
    return this;
  }

  public SpanBuilder kind(SpanKind kind) {
    this.kind = kind;
    return this;
  }

  public SpanBuilder status(Status status) {
    this.status = status;
    return this;
  }

  public SpanBuilder attributes(List<Attribute> attributes) {
    this.attributes = attributes;
    return this;
  }

  public SpanBuilder events(List<Event> events) {
    this.events = events;
    return this;
  }

  public SpanBuilder links(List<Link> links) {
    this.links = links;
    return this;
  }

  public SpanBuilder traceState(String traceState) {
    this.traceState = traceState;
    return this;
  }

  public SpanBuilder flags(int flags) {
    this.flags = flags;
    return this;
  }

  public SpanBuilder dropped(Dropped dropped) {
    this.dropped = dropped;
    return this;
  }

  public SpanBuilder scope(Scope scope) {
    this.scope = scope;
    return this;
  }

  public SpanBuilder resource(Resource resource) {
    this.resource = resource;
    return this;
  }

  public SpanBuilder fragment(Optional<SpanFragment> fragment) {
    this.fragment = fragment;
    return this;
  }

  /**
   * Builds the span.
   *
   * @throws IllegalArgumentException if it is its own parent or has no start
   */
  public Span build() {
    return new Span(
        traceId,
        spanId,
        parent,
        name,
        kind,
        startEpochNanos,
        endEpochNanos,
        status,
        attributes,
        events,
        links,
        traceState,
        flags,
        dropped,
        scope,
        resource,
        fragment);
  }
}
