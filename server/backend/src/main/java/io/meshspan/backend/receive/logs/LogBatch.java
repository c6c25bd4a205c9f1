package io.meshspan.backend.receive.logs;

import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.runtime.MessageText;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Turns the records of one request into {@link LogSpans}. Not thread-safe. */
public final class LogBatch {
  /** Above a Collector's default batch of 8,192. It bounds the memory for a request. */
  private static final int MAX_RECORDS = 10_000;

  /** A message that repeats is among the first distinct ones. */
  private static final int MAX_ERRORS = 200;

  private static final int MAX_NAME_CHARS = 200;

  /** Error counts belong to no trace. They share this id, "meshspan" and "logcount" in ASCII. */
  private static final TraceId NO_TRACE = new TraceId(0x6d6573687370616eL, 0x6c6f67636f756e74L);

  private final DecodedBatch decoded;
  private final Map<ErrorKey, ErrorCount> errors = new LinkedHashMap<>();
  private final Map<Long, Long> repetitions = new HashMap<>();
  private final long receivedAt;

  private record ErrorKey(
      Resource resource, String logger, String text, String type, String message) {}

  private record ErrorCount(long hash, long count, long firstAt, long lastAt) {
    ErrorCount plus(ErrorCount other) {
      return new ErrorCount(
          hash + other.hash,
          count + other.count,
          Math.min(firstAt, other.firstAt),
          Math.max(lastAt, other.lastAt));
    }
  }

  public LogBatch(Instant receivedAt, ReceiveLimits limits) {
    this.decoded = new DecodedBatch("log records", limits);
    this.receivedAt = ChronoUnit.NANOS.between(Instant.EPOCH, receivedAt);
  }

  /** In nanoseconds since 1970. */
  public long receivedAt() {
    return receivedAt;
  }

  public void reject(RejectReason reason) {
    decoded.reject(reason, 1);
  }

  public void rejectMalformed(String detail) {
    decoded.reject(RejectReason.MALFORMED, () -> detail);
  }

  /** Adds a record. Its id is a hash of its encoding, so a retry has the same one. */
  public void add(ReceivedLog log, ByteBuffer encoded) {
    if (log.severity().isAtLeast(LogSeverity.ERROR)) {
      count(log, hash(encoded) + log.resource().hashCode());
    }
    if (!log.isKept()) {
      decoded.filter();
    } else if (decoded.spans().size() >= MAX_RECORDS) {
      reject(RejectReason.LOG_LIMIT);
    } else {
      // A loop can log the same text twice within one tick of the clock.
      long hash = hash(encoded);
      SpanId id = id(hash + repetitions.merge(hash, 1L, Long::sum));
      decoded.add(
          LogSpans.record(
              log.trace().orElseThrow(),
              id,
              log.span(),
              log.toEvent(),
              log.resource(),
              log.flags()));
    }
  }

  private void count(ReceivedLog log, long hash) {
    MessageText text = log.withRootException();
    ErrorKey key =
        new ErrorKey(
            log.resource(),
            Texts.shortened(log.logger(), MAX_NAME_CHARS),
            LogTemplate.of(text.text()),
            Texts.shortened(text.exceptionType(), MAX_NAME_CHARS),
            LogTemplate.of(text.exceptionMessage()));
    if (errors.size() < MAX_ERRORS || errors.containsKey(key)) {
      errors.merge(
          key, new ErrorCount(hash, 1, log.epochNanos(), log.epochNanos()), ErrorCount::plus);
    }
  }

  /** Returns the records that are kept, followed by the error counts. */
  public DecodedBatch finish() {
    errors.forEach(
        (key, count) ->
            decoded.add(
                Span.builder(NO_TRACE, id(count.hash()), LogSpans.NAME)
                    .times(count.firstAt(), count.lastAt())
                    .resource(key.resource())
                    .attributes(
                        List.of(
                            Attribute.of(LogSpans.LOGGER, key.logger()),
                            Attribute.of(LogSpans.TEXT, key.text()),
                            Attribute.of(LogSpans.EXCEPTION_TYPE, key.type()),
                            Attribute.of(LogSpans.EXCEPTION_MESSAGE, key.message()),
                            Attribute.of(LogSpans.COUNT, count.count())))
                    .build()));
    return decoded;
  }

  private static SpanId id(long hash) {
    return new SpanId(hash == 0 ? 1 : hash);
  }

  /** FNV-1a with 64 bits. */
  private static long hash(ByteBuffer bytes) {
    long hash = 0xcbf29ce484222325L;
    for (int i = bytes.position(); i < bytes.limit(); i++) {
      hash = (hash ^ (bytes.get(i) & 0xff)) * 0x100000001b3L;
    }
    return hash;
  }
}
