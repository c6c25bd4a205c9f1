package io.meshspan.backend.receive.ingest;

/** A span is invalid. Has no stack trace. */
public final class RejectedSpanException extends Exception {
  private final RejectReason reason;

  public RejectedSpanException(RejectReason reason) {
    super(reason.text(), null, false, false);
    this.reason = reason;
  }

  public RejectReason reason() {
    return reason;
  }
}
