package io.meshspan.backend.grpc;

/** The gRPC status codes that the backend sends. */
public enum GrpcStatusCode {
  OK(0),
  CANCELLED(1),
  INVALID_ARGUMENT(3),
  DEADLINE_EXCEEDED(4),
  NOT_FOUND(5),
  PERMISSION_DENIED(7),
  RESOURCE_EXHAUSTED(8),
  UNIMPLEMENTED(12),
  INTERNAL(13),
  UNAVAILABLE(14),
  UNAUTHENTICATED(16);

  private final int number;

  GrpcStatusCode(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }
}
