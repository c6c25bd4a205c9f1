package io.meshspan.backend.api.jaeger;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.TraceId;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Trace ids and time ranges in Jaeger's formats. */
public final class JaegerSearchParameters {
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
  private static final int MAX_IDS = 100;

  private JaegerSearchParameters() {}

  /** {@code endTs} and the {@code lookback} before it, in milliseconds. */
  static TimeRange lookback(QueryParameters parameters, Instant now) {
    long endMillis = parameters.integer("endTs").orElse(now.toEpochMilli());
    long lookbackMillis = parameters.integer("lookback").orElse(DAY_MILLIS);
    if (endMillis < 0 || lookbackMillis < 0) {
      throw new InvalidParameterException("'endTs' and 'lookback' are milliseconds, 0 or more");
    }
    long end = TimeUnit.MILLISECONDS.toNanos(endMillis);
    long start = Math.max(0, end - TimeUnit.MILLISECONDS.toNanos(lookbackMillis));
    return QueryParameters.inclusive(start, end, TimeUnit.MILLISECONDS);
  }

  static List<TraceId> traceIds(QueryParameters parameters) {
    List<String> ids = parameters.all("traceID");
    if (ids.size() > MAX_IDS) {
      throw new InvalidParameterException("at most " + MAX_IDS + " 'traceID' are allowed");
    }
    return ids.stream().map(JaegerSearchParameters::traceId).distinct().toList();
  }

  /** Parses up to 32 hex digits, or 8 or 16 bytes in base64. */
  public static Optional<TraceId> parseTraceId(String text) {
    return TraceId.ofHex(text).or(() -> ofBase64(text));
  }

  static TraceId traceId(String text) {
    return parseTraceId(text)
        .orElseThrow(
            () -> new InvalidParameterException("malformed trace ID: \"" + text + "\" is not hex"));
  }

  private static Optional<TraceId> ofBase64(String text) {
    if (text.length() > 24 || text.matches("[0-9a-fA-F]*")) {
      return Optional.empty();
    }
    byte[] bytes;
    try {
      bytes = Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    return bytes.length == 8 || bytes.length == 16
        ? TraceId.ofHex(HexFormat.of().formatHex(bytes))
        : Optional.empty();
  }
}
