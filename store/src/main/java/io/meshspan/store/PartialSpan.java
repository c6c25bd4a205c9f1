package io.meshspan.store;

import io.meshspan.store.Piece.Shared;
import io.meshspan.store.Piece.TimeSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The pieces of a span so far, with the rules for adding one. A field keeps its first value, an
 * attribute gets its last, and events are united. Not thread-safe.
 *
 * <p>Source: Zipkin's {@code Trace.merge}.
 */
final class PartialSpan {
  private final Span span;
  private final Piece piece;
  private final long bytes;
  private String address = "";
  private String port = "";
  private List<Long> fingerprints; // on demand: most spans have one piece

  PartialSpan(Span span) {
    this.span = span;
    this.piece = span.piece().orElseThrow();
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

  int pieces() {
    return Math.max(1, piece.merged().size());
  }

  /** Whether the span can be measured. Once true, it stays true. */
  boolean isComplete() {
    // Sending or receiving a message may have no duration.
    boolean isMessage = span.kind() == SpanKind.PRODUCER || span.kind() == SpanKind.CONSUMER;
    boolean hasEnd =
        piece.end() == TimeSource.REPORTED
            || (!span.name().isEmpty() && (piece.end() == TimeSource.EVENTS || isMessage));
    return piece.start() != TimeSource.NONE && hasEnd;
  }

  /** Whether nothing says that a piece with the same id belongs to another span. */
  boolean matches(PartialSpan other) {
    boolean isSameIpVersion = address.contains(":") == other.address.contains(":");
    return agree(piece.shared(), other.piece.shared(), Shared.UNKNOWN)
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
    Piece merged =
        new Piece(
            best(piece.start(), other.piece.start()),
            best(piece.end(), other.piece.end()),
            first(piece.shared(), other.piece.shared(), Shared.UNKNOWN),
            concat(fingerprints(), other.fingerprints()));
    long start = start(other);
    return new PartialSpan(
        Span.builder(span.traceId(), span.spanId(), first(span.name(), next.name(), ""))
            .parent(span.parent().or(next::parent))
            .kind(first(span.kind(), next.kind(), SpanKind.UNSPECIFIED))
            .lasting(start, end(other, start))
            .status(
                span.failed() && !next.failed()
                    ? span.status()
                    : first(next.status(), span.status(), Status.UNSET))
            .attributes(List.copyOf(attributes.values()))
            .events(List.copyOf(events))
            .scope(first(span.scope(), next.scope(), Scope.UNKNOWN))
            .resource(
                span.service().equals(Resource.UNKNOWN_SERVICE) ? next.resource() : span.resource())
            .piece(Optional.of(merged))
            .build());
  }

  private long start(PartialSpan other) {
    if (piece.start() == TimeSource.EVENTS && other.piece.start() == TimeSource.EVENTS) {
      return Math.min(span.startEpochNanos(), other.span.startEpochNanos());
    }
    return (piece.start().compareTo(other.piece.start()) >= 0 ? span : other.span)
        .startEpochNanos();
  }

  private long end(PartialSpan other, long start) {
    long end = start;
    for (PartialSpan each : List.of(this, other)) {
      if (each.piece.end() == TimeSource.REPORTED) {
        return start + Math.min(each.span.durationNanos(), Long.MAX_VALUE - start);
      } else if (each.piece.end() == TimeSource.EVENTS) {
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
