package io.meshspan.sdk.export;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Remembers the size from which a backend rejects requests. Sizes are estimates, which are only
 * compared with each other, so they suit any encoding. Not thread-safe.
 */
final class RequestSizeLimit {
  /** A limit that was raised, or a rejection by mistake, must not keep requests small for ever. */
  private static final Duration LIFETIME = Duration.ofMinutes(10);

  /** The share of a rejected size that is tried next. A few rejections then find the limit. */
  private static final double SHARE = 0.75;

  /** The ids and times of a span, an event or a link. */
  private static final int FIXED_BYTES = 50;

  private final LongSupplier nanoClock;
  private long limit = Long.MAX_VALUE;
  private long loweredAt;

  RequestSizeLimit(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  void rejected(List<SpanData> spans) {
    if (spans.size() > 1) { // a single span cannot be split
      limit = Math.min(limit, (long) (SHARE * size(spans)));
      loweredAt = nanoClock.getAsLong();
    }
  }

  /** Whether the spans should be split before they are sent. */
  boolean isExceededBy(List<SpanData> spans) {
    if (limit < Long.MAX_VALUE && nanoClock.getAsLong() - loweredAt > LIFETIME.toNanos()) {
      limit = Long.MAX_VALUE;
    }
    return limit < Long.MAX_VALUE && spans.size() > 1 && size(spans) > limit;
  }

  private static long size(List<SpanData> spans) {
    long bytes = 0;
    for (SpanData span : spans) {
      bytes += span.getName().length() + span.getStatus().getDescription().length();
      bytes += size(span.getAttributes());
      for (EventData event : span.getEvents()) {
        bytes += event.getName().length() + size(event.getAttributes());
      }
      for (LinkData link : span.getLinks()) {
        bytes += size(link.getAttributes());
      }
    }
    return bytes;
  }

  private static long size(Attributes attributes) {
    long bytes = FIXED_BYTES;
    for (Map.Entry<?, ?> each : attributes.asMap().entrySet()) {
      bytes += each.getKey().toString().length() + each.getValue().toString().length();
    }
    return bytes;
  }
}
