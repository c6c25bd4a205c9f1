package io.meshspan.store.model;

import io.meshspan.store.model.SpanFragment.Shared;
import io.meshspan.store.model.SpanFragment.TimeSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The fragments of a span merged so far. A field keeps its first value, an attribute its last, and
 * events are combined. Not thread-safe.
 *
 * <p>Source: Zipkin's {@code Trace.merge}.
 */
final class PartialSpan {
  private final Span span;
  private final SpanFragment fragment;
  private final long bytes;
  private String address = "";
  private String port = "";
  private List<Long> fingerprints; // on demand: most spans have one fragment

  PartialSpan(Span span) {
    this.span = span;
    this.fragment = span.fragment().orElseThrow();
    this.bytes = SpanHeapUsage.of(span);
    for (Attribute each : span.attributes()) {
      switch (each.key()) {
        case "network.local.address" -> address = each.value().text();
        case "network.local.port" -> port = each.value().text();
        default -> {}
      }
    }
  }

  Span span() {
    return span;
  }

  long bytes() {
    return bytes;
  }

  int fragments() {
    return Math.max(1, fragment.merged().size());
  }

  /** Returns true if start and end are known. Once true, it stays true. */
  boolean isComplete() {
    // Sending or receiving a message may have no duration.
    boolean isMessage = span.kind() == SpanKind.PRODUCER || span.kind() == SpanKind.CONSUMER;
    boolean hasEnd =
        fragment.end() == TimeSource.REPORTED
            || (!span.name().isEmpty() && (fragment.end() == TimeSource.EVENTS || isMessage));
    return fragment.start() != TimeSource.NONE && hasEnd;
  }

  /** Returns true unless a field shows that a fragment with the same id belongs to another span. */
  boolean matches(PartialSpan other) {
    boolean isSameIpVersion = address.contains(":") == other.address.contains(":");
    return agree(fragment.shared(), other.fragment.shared(), Shared.UNKNOWN)
        && agree(span.kind(), other.span.kind(), SpanKind.UNSPECIFIED)
        && agree(span.service(), other.span.service(), Resource.UNKNOWN_SERVICE)
        && agree(port, other.port, "")
        && (!isSameIpVersion || agree(address, other.address, ""));
  }

  boolean contains(PartialSpan other) {
    return fingerprints().containsAll(other.fingerprints());
  }

  private List<Long> fingerprints() {
    if (fingerprints == null) {
      fingerprints = SpanVersions.fingerprints(span);
    }
    return fingerprints;
  }

  PartialSpan merge(PartialSpan other) {
    Span next = other.span;
    Map<String, Attribute> attributes = new LinkedHashMap<>();
    concat(span.attributes(), next.attributes()).forEach(each -> attributes.put(each.key(), each));
    Set<Event> events =
        new TreeSet<>(Comparator.comparingLong(Event::epochNanos).thenComparing(Event::name));
    events.addAll(concat(span.events(), next.events()));
    SpanFragment merged =
        new SpanFragment(
            best(fragment.start(), other.fragment.start()),
            best(fragment.end(), other.fragment.end()),
            first(fragment.shared(), other.fragment.shared(), Shared.UNKNOWN),
            concat(fingerprints(), other.fingerprints()));
    long start = start(other);
    return new PartialSpan(
        Span.builder(span.traceId(), span.spanId(), first(span.name(), next.name(), ""))
            .parent(span.parent().or(next::parent))
            .kind(first(span.kind(), next.kind(), SpanKind.UNSPECIFIED))
            .times(start, end(other, start))
            .status(
                span.failed() && !next.failed()
                    ? span.status()
                    : first(next.status(), span.status(), Status.UNSET))
            .attributes(List.copyOf(attributes.values()))
            .events(List.copyOf(events))
            .scope(first(span.scope(), next.scope(), Scope.UNKNOWN))
            .resource(
                span.service().equals(Resource.UNKNOWN_SERVICE) ? next.resource() : span.resource())
            .fragment(Optional.of(merged))
            .build());
  }

  private long start(PartialSpan other) {
    if (fragment.start() == TimeSource.EVENTS && other.fragment.start() == TimeSource.EVENTS) {
      return Math.min(span.startEpochNanos(), other.span.startEpochNanos());
    }
    return (fragment.start().compareTo(other.fragment.start()) >= 0 ? span : other.span)
        .startEpochNanos();
  }

  private long end(PartialSpan other, long start) {
    long end = start;
    for (PartialSpan each : List.of(this, other)) {
      if (each.fragment.end() == TimeSource.REPORTED) {
        return start + Math.min(each.span.durationNanos(), Long.MAX_VALUE - start);
      } else if (each.fragment.end() == TimeSource.EVENTS) {
        end = Math.max(end, each.span.endEpochNanos());
      }
    }
    return end;
  }

  private static TimeSource best(TimeSource one, TimeSource other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  private static <T> boolean agree(T one, T other, T unknown) {
    return one.equals(other) || one.equals(unknown) || other.equals(unknown);
  }

  private static <T> T first(T one, T other, T unknown) {
    return one.equals(unknown) ? other : one;
  }

  private static <T> List<T> concat(List<T> one, List<T> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }
}
