package io.meshspan.backend.api.endpoint;

import com.linecorp.armeria.common.ContentTooLargeException;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.util.Exceptions;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.grpc.GrpcStatusCode;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.limits.MemoryLimitException;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.StoreUnavailableException;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The error response to an exception, over HTTP or gRPC. */
record ApiError(HttpStatus status, GrpcStatusCode code, String message) {
  private static final Logger LOG = LoggerFactory.getLogger(ApiError.class);

  /**
   * Maps an exception. "Not found" becomes 503 if the warnings say that a shard did not respond.
   */
  static ApiError of(Throwable thrown, ServiceRequestContext context, StoreWarnings warnings) {
    if (thrown instanceof NotFoundException && warnings.isPartial()) {
      return new ApiError(
          HttpStatus.SERVICE_UNAVAILABLE,
          GrpcStatusCode.UNAVAILABLE,
          "Not found in the shards that answered. " + warnings.text());
    }
    return of(thrown, context);
  }

  /** Maps an exception, and logs it when the backend is at fault. */
  static ApiError of(Throwable thrown, ServiceRequestContext context) {
    Throwable cause = Exceptions.peel(thrown);
    String message = cause.getMessage();
    if (cause instanceof InvalidParameterException) {
      return new ApiError(HttpStatus.BAD_REQUEST, GrpcStatusCode.INVALID_ARGUMENT, message);
    }
    if (cause instanceof NotFoundException) {
      return new ApiError(HttpStatus.NOT_FOUND, GrpcStatusCode.NOT_FOUND, message);
    }
    if (cause instanceof DeadlineExceededException) {
      return new ApiError(HttpStatus.GATEWAY_TIMEOUT, GrpcStatusCode.DEADLINE_EXCEEDED, message);
    }
    if (cause instanceof MemoryLimitException || cause instanceof StoreUnavailableException) {
      return new ApiError(HttpStatus.SERVICE_UNAVAILABLE, GrpcStatusCode.UNAVAILABLE, message);
    }
    if (cause instanceof StorageFullException) {
      return new ApiError(
          HttpStatus.INSUFFICIENT_STORAGE, GrpcStatusCode.RESOURCE_EXHAUSTED, message);
    }
    if (cause instanceof ContentTooLargeException) {
      return new ApiError(
          HttpStatus.REQUEST_ENTITY_TOO_LARGE,
          GrpcStatusCode.RESOURCE_EXHAUSTED,
          "the request is too large");
    }
    log(cause, context);
    return new ApiError(
        HttpStatus.INTERNAL_SERVER_ERROR,
        cause instanceof CancellationException ? GrpcStatusCode.CANCELLED : GrpcStatusCode.INTERNAL,
        "the backend failed to answer; its log says why");
  }

  /** Logs a failed request, unless its client cancelled it. */
  static void log(Throwable cause, ServiceRequestContext context) {
    if (cause instanceof StoreUnavailableException) {
      LOG.warn("{} failed: {}", context.path(), cause.getMessage());
    } else if (!(cause instanceof CancellationException)) {
      LOG.warn("{} failed", context.path(), cause);
    }
  }
}
