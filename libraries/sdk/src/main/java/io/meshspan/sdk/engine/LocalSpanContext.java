package io.meshspan.sdk.engine;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.util.HexFormat;

/**
 * The context of a local span. Formats its IDs lazily, and does not reference the span, which can
 * be collected while its context is in use. Immutable.
 */
class LocalSpanContext extends SpanIdentifiers implements SpanContext {
  // Not TraceId.fromLongs, which uses a thread-local buffer that a propagator may be writing its
  // header to.
  private static final HexFormat HEX = HexFormat.of();

  private final TraceState state;
  private String traceHex; // lazily created; benign race: equal values

  LocalSpanContext(
      SpanContext parent, SpanIdentifiers chosen, boolean isSampled, TraceState state) {
    super(parent, chosen, isSampled);
    this.state = state;
    traceHex = parent.isValid() ? formattedTraceId(parent) : null;
  }

  /**
   * The context of a sampled child span. Null if it consists of IDs only: the span then creates it
   * when needed.
   */
  static LocalSpanContext unlessPlain(SpanContext parent) {
    TraceState state = parent.getTraceState();
    return state.isEmpty() ? null : new LocalSpanContext(parent, null, true, state);
  }

  /** The trace ID in hexadecimal, if already formatted; otherwise null. */
  private static String formattedTraceId(SpanContext context) {
    return context instanceof LocalSpanContext ours ? ours.traceHex : context.getTraceId();
  }

  @Override
  public String getTraceId() {
    String hex = traceHex;
    if (hex == null) {
      hex = HEX.toHexDigits(traceIdHigh()) + HEX.toHexDigits(traceIdLow());
      traceHex = hex;
    }
    return hex;
  }

  @Override
  public String getSpanId() {
    return HEX.toHexDigits(spanIdBits());
  }

  @Override
  public TraceFlags getTraceFlags() {
    return TraceFlags.fromByte(flags());
  }

  @Override
  public boolean isSampled() {
    return hasSampledFlag();
  }

  @Override
  public TraceState state() {
    return state;
  }

  @Override
  public TraceState getTraceState() {
    return state;
  }

  @Override
  public boolean isValid() {
    return true;
  }

  @Override
  public boolean isRemote() {
    return false;
  }

  /**
   * Equal to any context with the same content, unlike OpenTelemetry's, which only equal their own
   * kind.
   */
  @Override
  public boolean equals(Object other) {
    if (other instanceof LocalSpanContext ids) {
      return traceIdHigh() == ids.traceIdHigh()
          && traceIdLow() == ids.traceIdLow()
          && spanIdBits() == ids.spanIdBits()
          && flags() == ids.flags()
          && state.equals(ids.state);
    }
    return other instanceof SpanContext && standardContext().equals(other);
  }

  @Override
  public int hashCode() {
    return standardContext().hashCode();
  }

  @Override
  public String toString() {
    return standardContext().toString();
  }

  private SpanContext standardContext() {
    return SpanContext.create(getTraceId(), getSpanId(), getTraceFlags(), state);
  }
}
