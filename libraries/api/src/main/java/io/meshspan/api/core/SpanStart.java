package io.meshspan.api.core;

import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Options for the start of a span: parent, links, start time, kind, and whether it becomes current.
 * Immutable.
 */
public final class SpanStart {
  /** The maximum number of links. An SDK may keep fewer: OpenTelemetry's keeps 128. */
  static final int MAX_LINKS = 1024;

  private final Telemetry telemetry;
  private final Context parent; // null for the current context
  private final List<TraceContext> links;
  private final Instant startedAt; // null for now
  private final SpanKind kind; // null for the operation's default
  private final boolean detached;

  private SpanStart(
      Telemetry telemetry,
      Context parent,
      List<TraceContext> links,
      Instant startedAt,
      SpanKind kind,
      boolean detached) {
    this.telemetry = telemetry;
    this.parent = parent;
    this.links = links;
    this.startedAt = startedAt;
    this.kind = kind;
    this.detached = detached;
  }

  /** The defaults: starts now, as a child of the current span, and becomes current. */
  public static SpanStart plain(Telemetry telemetry) {
    return new SpanStart(telemetry, null, List.of(), null, null, false);
  }

  SpanStart withParent(Context newParent) {
    return new SpanStart(telemetry, newParent, links, startedAt, kind, detached);
  }

  SpanStart linkedTo(Iterable<TraceContext> causes) {
    Set<TraceContext> all = new LinkedHashSet<>(links);
    try {
      for (TraceContext cause : causes) {
        if (all.size() == MAX_LINKS) {
          telemetry.reject(Rejection.TOO_LONG, "links");
          break;
        }
        if (cause != null && cause.isPresent()) {
          all.add(cause);
        }
      }
    } catch (Throwable e) { // such as a concurrent modification
      telemetry.reject(Rejection.UNREADABLE, "links");
    }
    return new SpanStart(telemetry, parent, List.copyOf(all), startedAt, kind, detached);
  }

  SpanStart at(Instant start) {
    return new SpanStart(telemetry, parent, links, start, kind, detached);
  }

  SpanStart as(SpanKind newKind) {
    return new SpanStart(telemetry, parent, links, startedAt, newKind, detached);
  }

  SpanStart asDetached() {
    return new SpanStart(telemetry, parent, links, startedAt, kind, true);
  }

  Telemetry telemetry() {
    return telemetry;
  }

  boolean isDetached() {
    return detached;
  }

  Context parent(Context current) {
    return parent == null ? current : parent;
  }

  /** The nanoseconds since the start time; 0 for spans that start now. */
  long nanosAgo() {
    return startedAt == null ? 0 : nanosBeforeNow(startedAt);
  }

  /** Never negative: future times count as now. Saturates at about 292 years. */
  static long nanosBeforeNow(Instant time) {
    Instant now = Instant.now();
    if (!time.isBefore(now)) {
      return 0;
    }
    // TimeUnit saturates, a multiplication would overflow.
    long seconds = TimeUnit.SECONDS.toNanos(now.getEpochSecond() - time.getEpochSecond());
    return seconds == Long.MAX_VALUE ? seconds : seconds + now.getNano() - time.getNano();
  }

  /**
   * Starts a span.
   *
   * @param within the result of {@link #parent}
   */
  Span span(Instruments instruments, SpanType type, Context within) {
    DirectTracer direct = instruments.directTracer();
    if (direct != null && links.isEmpty() && startedAt == null) {
      return direct.startSpan(type.name(), kind(type), within);
    }
    SpanBuilder builder =
        instruments.tracer().spanBuilder(type.name()).setSpanKind(kind(type)).setParent(within);
    for (TraceContext cause : links) {
      builder.addLink(cause.spanContext());
    }
    if (startedAt != null) {
      builder.setStartTimestamp(startedAt);
    }
    return builder.startSpan();
  }

  private SpanKind kind(SpanType type) {
    if (kind == null) {
      return type.kind();
    }
    if (!type.kinds().contains(kind)) {
      telemetry.reject(Rejection.WRONG_KIND, type.name());
      return type.kind();
    }
    return kind;
  }
}
