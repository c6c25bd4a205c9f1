package io.meshspan.sdk.engine;

import io.meshspan.sdk.otlp.NumericIds;
import io.opentelemetry.api.trace.SpanContext;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** The IDs of a local span, as numbers. */
abstract class SpanIdentifiers implements NumericIds {
  private static final byte SAMPLED = 1;
  private static final byte RANDOM = 2;

  private final long traceHigh;
  private final long traceLow;
  private final long spanId;
  private final byte flags;

  /**
   * Creates the IDs of a new span.
   *
   * @param parent the parent's context; invalid for a root
   * @param chosen IDs that were created before the span, or null
   */
  SpanIdentifiers(SpanContext parent, SpanIdentifiers chosen, boolean isSampled) {
    boolean isRandom = true;
    if (chosen != null) {
      traceHigh = chosen.traceHigh;
      traceLow = chosen.traceLow;
      spanId = chosen.spanId;
      isRandom = (chosen.flags & RANDOM) != 0;
    } else {
      ThreadLocalRandom random = ThreadLocalRandom.current();
      if (parent instanceof SpanIdentifiers ours) {
        traceHigh = ours.traceHigh;
        traceLow = ours.traceLow;
        isRandom = (ours.flags & RANDOM) != 0;
      } else if (parent.isValid()) {
        traceHigh = HexFormat.fromHexDigitsToLong(parent.getTraceId(), 0, 16);
        traceLow = HexFormat.fromHexDigitsToLong(parent.getTraceId(), 16, 32);
        isRandom = parent.getTraceFlags().isTraceIdRandom();
      } else {
        traceHigh = random.nextLong();
        traceLow = nonZero(random);
      }
      spanId = nonZero(random);
    }
    flags = (byte) ((isSampled ? SAMPLED : 0) | (isRandom ? RANDOM : 0));
  }

  private static long nonZero(ThreadLocalRandom random) {
    long id;
    do {
      id = random.nextLong();
    } while (id == 0);
    return id;
  }

  final boolean hasSampledFlag() {
    return (flags & SAMPLED) != 0;
  }

  @Override
  public final byte flags() {
    return flags;
  }

  @Override
  public final long traceIdHigh() {
    return traceHigh;
  }

  @Override
  public final long traceIdLow() {
    return traceLow;
  }

  @Override
  public final long spanIdBits() {
    return spanId;
  }
}
