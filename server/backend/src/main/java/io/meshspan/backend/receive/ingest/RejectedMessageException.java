package io.meshspan.backend.receive.ingest;

import java.time.Duration;

/** A message was rejected completely. The text is for the client. */
public final class RejectedMessageException extends Exception {
  /** The reason, which decides whether the client should retry. */
  public enum Kind {
    MALFORMED,
    /** The encoding is not supported. */
    UNSUPPORTED,
    TOO_LARGE,
    /** The backend is overloaded: retry after {@link #RETRY_AFTER}. */
    NO_ROOM,
    /** The backend is shutting down: retry later. */
    ENDING
  }

  /** The delay before a retry after {@link Kind#NO_ROOM}. */
  public static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  private final Kind kind;

  public RejectedMessageException(Kind kind, String message) {
    super(message, null, false, false); // no stack trace: each span of a message may cause one
    this.kind = kind;
  }

  public static RejectedMessageException malformed(String message) {
    return new RejectedMessageException(Kind.MALFORMED, message);
  }

  public Kind kind() {
    return kind;
  }
}
