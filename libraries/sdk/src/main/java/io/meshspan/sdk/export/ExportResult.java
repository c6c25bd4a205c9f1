package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The result of one attempt to send a batch.
 *
 * @param reason why it failed, or the backend's warning; may be empty
 * @param lostSpans spans that the backend did not accept, of an accepted batch
 * @param retryDelay the delay requested by the backend; zero if none
 */
record ExportResult(
    Kind kind, Cause cause, String reason, List<LostSpans> lostSpans, Duration retryDelay) {
  static final ExportResult ACCEPTED = accepted("", List.of());

  /** The export timed out but is still running. */
  static final ExportResult LATE = failed(Kind.RETRY, Cause.NO_ANSWER, "no answer in time");

  /** The exporter may still hold the spans. */
  static final ExportResult NOT_FLUSHED =
      failed(Kind.UNCLEAR, Cause.OTHER, "the exporter failed to flush");

  /** After this many timeouts, an exporter is assumed to hang, and is called again. */
  private static final int MAX_TIMEOUTS = 10;

  record LostSpans(List<SpanData> spans, SpanPlace reason) {}

  enum Kind {
    ACCEPTED,
    /** The backend is unreachable or overloaded: retry until it accepts the batch. */
    RETRY,
    /** The backend rejects the spans permanently. */
    REJECTED,
    /** The batch may be invalid, or may have arrived: retry a limited number of times. */
    UNCLEAR
  }

  /** The cause of a failure, for advice in the log. */
  enum Cause {
    NONE,
    /** The connection failed. */
    UNREACHABLE,
    /** The server closed the connection without a response. */
    CLOSED,
    /** The backend's certificate is not trusted, or the client has none. */
    TLS,
    /** The backend's certificate is for another host. */
    HOST_NAME,
    /** The backend did not respond in time. */
    NO_ANSWER,
    /** The backend requires credentials. */
    CREDENTIALS,
    /** The backend has no such path or service. */
    PATH,
    /** The request exceeds the backend's limit. */
    TOO_LARGE,
    /** The backend is overloaded. */
    BUSY,
    /** A login page, a redirect or another server responded. */
    NO_BACKEND,
    /** A security policy of this JVM forbids the connection. */
    SANDBOX,
    OTHER
  }

  static ExportResult accepted(String warning, List<LostSpans> lostSpans) {
    return new ExportResult(Kind.ACCEPTED, Cause.NONE, warning, lostSpans, Duration.ZERO);
  }

  static ExportResult failed(Kind kind, Cause cause, String reason) {
    return new ExportResult(kind, cause, reason, List.of(), Duration.ZERO);
  }

  /** This failure, attributed to the batch because the backend accepts others. */
  ExportResult asRejected() {
    return new ExportResult(Kind.REJECTED, cause, reason, lostSpans, retryDelay);
  }

  /**
   * Sends a batch and waits for the result. Never throws.
   *
   * @param onLate called after the timeout; the export is still awaited
   */
  static ExportResult of(
      SpanExporter exporter, List<SpanData> spans, long timeoutNanos, Runnable onLate) {
    try {

      CompletableResultCode result = exporter.export(spans);
      if (!isDone(result, timeoutNanos)) {
        onLate.run();
        if (!isDone(result, (MAX_TIMEOUTS - 1) * timeoutNanos)) {
          return LATE;
        }
      }
      return result.isSuccess() ? ACCEPTED : FailedExport.of(result.getFailureThrowable(), spans);
    } catch (Throwable e) { // such as a LinkageError after a redeployment
      return failed(Kind.UNCLEAR, Cause.OTHER, e.toString());
    } finally {
      // An interrupt by the exporter must not affect the next wait.
      var unused = Thread.interrupted();
    }
  }

  /** Continues to wait if the exporter interrupts this thread. */
  private static boolean isDone(CompletableResultCode result, long nanos) {
    long begin = System.nanoTime();
    long left = nanos;
    while (!result.isDone() && left > 0) {
      result.join(left, TimeUnit.NANOSECONDS);
      var unused = Thread.interrupted();
      left = nanos - (System.nanoTime() - begin);
    }
    return result.isDone();
  }
}
