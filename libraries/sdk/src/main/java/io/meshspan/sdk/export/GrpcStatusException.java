package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.export.GrpcStatusCode;
import java.io.IOException;
import java.time.Duration;

/** The backend responded with a gRPC status other than OK. */
final class GrpcStatusException extends IOException {
  private final GrpcStatusCode status;
  private final Duration retryDelay;

  GrpcStatusException(GrpcStatusCode status, String description) {
    this(status, description, Duration.ZERO);
  }

  /** The delay is zero if the backend requested none. */
  GrpcStatusException(GrpcStatusCode status, String description, Duration retryDelay) {
    super(ReceiverText.printable("gRPC status " + status + " " + description));
    this.status = status;
    this.retryDelay = retryDelay;
  }

  GrpcStatusCode status() {
    return status;
  }

  Duration retryDelay() {
    return retryDelay;
  }
}
