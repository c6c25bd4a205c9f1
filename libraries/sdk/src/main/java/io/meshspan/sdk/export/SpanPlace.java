package io.meshspan.sdk.export;

import java.util.Locale;

/** The place of an ended span, for one exporter. A span is in one place at a time. */
public enum SpanPlace {
  /** In memory: queued, or being sent. */
  WAITING,
  /** In the spool on disk; it may be being sent. */
  SPOOLED,
  /** Accepted by the backend. */
  EXPORTED,
  /** Lost: the queue was full. */
  QUEUE_FULL,
  /** Lost: the spool was full. */
  SPOOL_FULL,
  /** Lost: rejected by the backend, which accepts other spans. */
  REFUSED,
  /** Lost: reading the span threw an exception. */
  FAILED,
  /** Lost: too large for the protocol or the spool. */
  TOO_LARGE,
  /** Lost: the spool's file was damaged. */
  DAMAGED,
  /** Lost: ended after the close, or not sent by then. */
  CLOSED;

  /** Whether the span is lost. */
  public boolean isLost() {
    return compareTo(EXPORTED) > 0;
  }

  /** The name in JSON and in metric attributes. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
