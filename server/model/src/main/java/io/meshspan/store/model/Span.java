package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;

/**
 * An immutable finished span.
 *
 * @param startEpochNanos nanoseconds since 1970, above zero
 * @param endEpochNanos nanoseconds since 1970; before the start if the clock was set back
 * @param traceState as in W3C Trace Context; "" for none
 * @param flags OTLP's span flags; the lowest byte has W3C's trace flags
 * @param fragment present if the span may arrive in fragments
 */
public record Span(
    TraceId traceId,
    SpanId spanId,
    Optional<SpanId> parent,
    String name,
    SpanKind kind,
    long startEpochNanos,
    long endEpochNanos,
    Status status,
    List<Attribute> attributes,
    List<Event> events,
    List<Link> links,
    String traceState,
    int flags,
    Dropped dropped,
    Scope scope,
    Resource resource,
    Optional<SpanFragment> fragment) {

  public Span {
    requireNonNull(traceId, "traceId");
    requireNonNull(spanId, "spanId");
    if (parent.isPresent() && parent.get().equals(spanId)) {
      throw new IllegalArgumentException("span " + spanId + " is its own parent");
    }
    requireNonNull(name, "name");
    requireNonNull(kind, "kind");
    if (startEpochNanos <= 0 || endEpochNanos < 0) {
      throw new IllegalArgumentException("span " + spanId + " has no start or a negative end");
    }
    requireNonNull(status, "status");
    attributes = List.copyOf(attributes);
    events = List.copyOf(events);
    links = List.copyOf(links);
    requireNonNull(traceState, "traceState");
    requireNonNull(dropped, "dropped");
    requireNonNull(scope, "scope");
    requireNonNull(resource, "resource");
    requireNonNull(fragment, "fragment");
  }

  public static SpanBuilder builder(TraceId traceId, SpanId spanId, String name) {
    return new SpanBuilder(traceId, spanId, name);
  }

  public SpanBuilder toBuilder() {
    return builder(traceId, spanId, name)
        .parent(parent)
        .kind(kind)
        .times(startEpochNanos, endEpochNanos)
        .status(status)
        .attributes(attributes)
        .events(events)
        .links(links)
        .traceState(traceState)
        .flags(flags)
        .dropped(dropped)
        .scope(scope)
        .resource(resource)
        .fragment(fragment);
  }

  /** A copy with another id and parent. */
  public Span at(SpanId id, Optional<SpanId> below) {
    return toBuilder().spanId(id).parent(below).build();
  }

  /** A copy with other events. */
  public Span withEvents(List<Event> others) {
    return toBuilder().events(others).build();
  }

  /** A copy with another status. */
  public Span withStatus(Status other) {
    return toBuilder().status(other).build();
  }

  /** A copy of another kind. */
  public Span as(SpanKind other) {
    return toBuilder().kind(other).build();
  }

  /** A copy with other facts about its fragments. */
  public Span with(SpanFragment other) {
    return toBuilder().fragment(Optional.of(other)).build();
  }

  /** The duration in nanoseconds; 0 if the clock was set back. */
  public long durationNanos() {
    return Math.max(0, endEpochNanos - startEpochNanos);
  }

  public String service() {
    return resource.service();
  }

  /** The last exception that was recorded as an event. */
  public Optional<Event> lastException() {
    return events.stream()
        .filter(it -> it.name().equals(LogSpans.EXCEPTION_EVENT))
        .reduce((a, b) -> b);
  }

  /** Whether the status is ERROR. {@code SpanOutcome} says whether a request has failed. */
  public boolean failed() {
    return status.code() == Status.Code.ERROR;
  }

  public Identity identity() {
    return new Identity(spanId, kind, resource.service(), LogSpans.isLog(this));
  }

  /** Spans of a trace with equal identities are duplicates, unless both are fragments. */
  public record Identity(SpanId id, SpanKind kind, String service, boolean isLog) {}
}
