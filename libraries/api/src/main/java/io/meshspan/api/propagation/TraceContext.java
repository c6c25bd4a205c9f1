package io.meshspan.api.propagation;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A reference to a span that is sent along with a message, log entry or gossiped value, so that its
 * effects join or link to the trace. Immutable, thread-safe and never null.
 *
 * <p>Input from the network is not trusted: malformed or oversized input yields {@link #none()}, so
 * that the receiver starts a new trace.
 *
 * <pre>{@code
 * byte[] bytes = TraceContext.current().toBytes();              // at the sender
 * TraceContext cause = TraceContext.fromBytes(bytes);           // at the receiver
 * meshspan.mesh().continuing(cause).messageForwarding(from, to, id)
 * }</pre>
 */
public final class TraceContext {
  private static final TraceContext NONE = new TraceContext(SpanContext.getInvalid());
  private static final TextMapGetter<Map<String, String>> HEADERS = new HeaderGetter();

  private final SpanContext spanContext;

  private TraceContext(SpanContext spanContext) {
    this.spanContext = spanContext;
  }

  /** The absent context: a span that continues it starts a new trace. */
  public static TraceContext none() {
    return NONE;
  }

  /** The context of the current span; absent if there is none. */
  public static TraceContext current() {
    return of(Span.current());
  }

  /** The context of a span; absent for null or an invalid one. */
  public static TraceContext of(Span span) {
    return span == null ? NONE : of(span.getSpanContext());
  }

  /** Converts a span context; absent for null or an invalid one. */
  public static TraceContext of(SpanContext spanContext) {
    return spanContext == null || !spanContext.isValid() ? NONE : new TraceContext(spanContext);
  }

  /**
   * Reads the W3C headers {@code traceparent} and {@code tracestate}, whose names are
   * case-insensitive.
   *
   * @return {@link #none()} if they are missing or malformed
   * @see <a href="https://www.w3.org/TR/trace-context/">W3C Trace Context</a>
   */
  public static TraceContext fromHeaders(Map<String, String> headers) {
    if (headers == null) {
      return NONE;
    }
    Context read =
        W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, HEADERS);
    return of(Span.fromContext(read));
  }

  /**
   * Decodes the output of {@link #toBytes()}.
   *
   * @return {@link #none()} if the bytes are null, malformed, too long or of an unknown version
   */
  public static TraceContext fromBytes(byte[] bytes) {
    return of(BinaryTraceContext.decode(bytes));
  }

  public boolean isPresent() {
    return spanContext.isValid();
  }

  /** The trace ID: 32 hexadecimal digits; zeros if absent. */
  public String traceId() {
    return spanContext.getTraceId();
  }

  /** The span ID: 16 hexadecimal digits; zeros if absent. */
  public String spanId() {
    return spanContext.getSpanId();
  }

  /** The OpenTelemetry span context; invalid if absent. */
  public SpanContext spanContext() {
    return spanContext;
  }

  /** A context with this span as parent; the root context if absent. */
  public Context asParent() {
    return isPresent() ? Context.root().with(Span.wrap(spanContext)) : Context.root();
  }

  /**
   * Encodes the context: one byte version (0), 16 bytes trace ID, 8 bytes span ID, one byte flags;
   * then, if there is a tracestate, its length in two bytes and its ASCII text. That is 26 bytes,
   * or at most 540 with a tracestate.
   *
   * @return an empty array if absent
   */
  public byte[] toBytes() {
    return BinaryTraceContext.encode(spanContext);
  }

  /** The W3C headers; an empty map if absent. */
  public Map<String, String> toHeaders() {
    Map<String, String> headers = new HashMap<>();
    writeHeaders(headers::put);
    return Map.copyOf(headers);
  }

  /** Passes the name and value of each W3C header; nothing if absent. */
  public void writeHeaders(BiConsumer<String, String> header) {
    W3CTraceContextPropagator.getInstance()
        .inject(asParent(), header, (to, name, value) -> to.accept(name, value));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TraceContext that
        && traceId().equals(that.traceId())
        && spanId().equals(that.spanId());
  }

  @Override
  public int hashCode() {
    return 31 * traceId().hashCode() + spanId().hashCode();
  }

  @Override
  public String toString() {
    return isPresent() ? "TraceContext[" + traceId() + "-" + spanId() + "]" : "TraceContext[none]";
  }

  /** Header names are case-insensitive. */
  private static final class HeaderGetter implements TextMapGetter<Map<String, String>> {
    @Override
    @SuppressWarnings("deprecation") // called by older versions of OpenTelemetry
    public Iterable<String> keys(Map<String, String> headers) {
      return headers.keySet();
    }

    @Override
    public String get(Map<String, String> headers, String name) {
      if (headers == null) {
        return null;
      }
      String exact = headers.get(name);
      if (exact != null) {
        return exact;
      }
      for (Map.Entry<String, String> header : headers.entrySet()) {
        if (header.getKey() != null && header.getKey().toLowerCase(Locale.ROOT).equals(name)) {
          return header.getValue();
        }
      }
      return null;
    }
  }
}
