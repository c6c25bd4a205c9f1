package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** The consecutive failures to read one fact of one group, topic, partition or broker. */
final class FailedRead {
  /** Single calls fail whenever a leader moves or a topic is deleted. */
  private static final int USUAL_FAILURES = 2;

  /** A broker logs each refusal, and a request that has timed out may still occupy it. */
  private static final long BACKOFF = 60 * SECOND;

  /** Leads to one attempt in about half an hour. */
  private static final int MAX_DOUBLINGS = 5;

  Throwable cause;

  /** Whether nothing else in its call was answered. */
  boolean isWhole;

  boolean isGap;

  /** When the fact was last needed, whether it was asked for or not. */
  long neededAt;

  private int failures;
  private long retryAt;

  /** Whether the client or the broker could not process an answer. That fails a whole batch. */
  static boolean isMalformed(Throwable cause) {
    return !(cause instanceof ApiException) || cause instanceof UnknownServerException;
  }

  void add(Fact fact, Throwable newCause, long now) {
    cause = newCause;
    neededAt = now;
    long backoff = 0;
    if (cause instanceof AuthorizationException || cause instanceof UnsupportedVersionException) {
      backoff = BACKOFF;
    } else if (isMalformed(cause) && fact != Fact.BROKERS) {
      backoff = failures == 0 ? 0 : BACKOFF;
    } else if (fact.readsStorage() && cause instanceof TimeoutException) {
      backoff = BACKOFF << Math.min(failures, MAX_DOUBLINGS);
    }
    retryAt = now + backoff;
    failures++;
    isGap |= backoff > 0 || failures > USUAL_FAILURES;
  }

  boolean isDue(long now) {
    return now - retryAt >= 0;
  }
}
