package io.meshspan.sdk.export;

import io.meshspan.sdk.export.ExportResult.Cause;
import io.meshspan.sdk.export.ExportResult.Kind;
import io.meshspan.sdk.export.ExportResult.LostSpans;
import io.opentelemetry.sdk.common.export.GrpcResponse;
import io.opentelemetry.sdk.common.export.GrpcStatusCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Classifies the exception of a failed export: whether to retry, and the cause. */
final class FailedExport {
  // OTLP's retryable statuses, and those that concern the sender or the route, not the spans: an
  // expired token, a missing route. docs/applications/delivery.md lists the differences from OTLP.
  private static final Set<Integer> HTTP_RETRY =
      Set.of(401, 403, 404, 407, 408, 425, 429, 502, 503, 504);
  private static final Set<GrpcStatusCode> GRPC_RETRY =
      Set.of(
          GrpcStatusCode.RESOURCE_EXHAUSTED,
          GrpcStatusCode.CANCELLED,
          GrpcStatusCode.DEADLINE_EXCEEDED,
          GrpcStatusCode.PERMISSION_DENIED,
          GrpcStatusCode.ABORTED,
          GrpcStatusCode.OUT_OF_RANGE,
          GrpcStatusCode.UNIMPLEMENTED,
          GrpcStatusCode.UNAVAILABLE,
          GrpcStatusCode.DATA_LOSS,
          GrpcStatusCode.UNAUTHENTICATED);

  /**
   * Messages of gRPC servers in Go, Java, JavaScript and Rust, and of Meshspan's, for a request
   * that is too large. Its status, RESOURCE_EXHAUSTED, otherwise means an overloaded server.
   */
  private static final Pattern TOO_LARGE =
      Pattern.compile("too large|larger than max|exceeds maximum", Pattern.CASE_INSENSITIVE);

  /** Messages of OkHttp and of the JDK for a certificate that lacks the host's name. */
  static final Pattern OTHER_HOST =
      Pattern.compile("Hostname .* not verified|No (subject alternative|name matching)");

  private FailedExport() {}

  /** The failure may be null. */
  static ExportResult of(Throwable failure, List<SpanData> spans) {
    if (failure == null) {
      return ExportResult.failed(Kind.UNCLEAR, Cause.OTHER, "the exporter failed without a reason");
    }
    if (failure instanceof TooLargeSpansException partial) {
      return ExportResult.accepted(
          partial.getMessage(), List.of(new LostSpans(partial.spans(), SpanPlace.TOO_LARGE)));
    }
    if (failure instanceof PartialSuccessException partial) {
      // The backend gives only their number: the first spans stand for them.
      int rejected = (int) Math.min(partial.rejectedSpans(), spans.size());
      return ExportResult.accepted(
          partial.getMessage(),
          rejected == 0
              ? List.of()
              : List.of(new LostSpans(spans.subList(0, rejected), SpanPlace.REFUSED)));
    }
    Object response = response(failure);
    if (response instanceof HttpResponse http) {
      return ofHttp(new HttpStatusException(http.getStatusCode(), http.getStatusMessage()));
    }
    if (response instanceof GrpcResponse grpc) {
      return ofGrpc(new GrpcStatusException(grpc.getStatusCode(), grpc.getStatusDescription()));
    }
    return ofNetwork(failure)
        .orElseGet(
            () ->
                ExportResult.failed(
                    Kind.UNCLEAR, Cause.OTHER, firstLine(failure.getCause(), failure)));
  }

  /** Whether the backend has refused the spans, as any of its addresses would. */
  static boolean isRejection(IOException failure) {
    return of(failure).kind() == Kind.REJECTED;
  }

  /** The exception of OpenTelemetry's exporters is internal, but the response in it is public. */
  private static Object response(Throwable thrown) {
    try {
      return thrown.getClass().getMethod("getResponse").invoke(thrown);
    } catch (ReflectiveOperationException e) {
      return thrown;
    }
  }

  /** Senders wrap an I/O error in different ways. */
  private static Optional<ExportResult> ofNetwork(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(10) // causes may be cyclic
        .filter(cause -> cause instanceof IOException || cause instanceof SecurityException)
        .map(
            cause ->
                cause instanceof IOException io
                    ? of(io)
                    : ExportResult.failed(Kind.RETRY, Cause.SANDBOX, firstLine(cause)))
        .findFirst();
  }

  private static ExportResult of(IOException failure) {
    if (failure instanceof HttpStatusException status) {
      return ofHttp(status);
    }
    if (failure instanceof GrpcStatusException status) {
      return ofGrpc(status);
    }
    if (NoAnswerException.describes(failure)) {
      return ExportResult.LATE;
    }
    return ExportResult.failed(
        Kind.RETRY, causeOf(failure), firstLine(failure, failure.getCause()));
  }

  private static Cause causeOf(IOException failure) {
    if (failure instanceof SSLException) {
      return OTHER_HOST.matcher(firstLine(failure)).find() ? Cause.HOST_NAME : Cause.TLS;
    }
    return failure instanceof EOFException || failure.getCause() instanceof EOFException
        ? Cause.CLOSED
        : Cause.UNREACHABLE;
  }

  private static ExportResult ofHttp(HttpStatusException error) {
    int status = error.status();
    Cause cause =
        switch (status) {
          case 401, 403 -> Cause.CREDENTIALS;
          case 404, 405 -> Cause.PATH;
          case 413 -> Cause.TOO_LARGE;
          case 429, 502, 503, 504 -> Cause.BUSY;
          default -> status < 400 ? Cause.NO_BACKEND : Cause.OTHER;
        };
    // Other 5xx statuses may or may not be caused by the spans.
    Kind kind =
        HTTP_RETRY.contains(status) || status < 400
            ? Kind.RETRY
            : status < 500 ? Kind.REJECTED : Kind.UNCLEAR;
    return new ExportResult(kind, cause, error.getMessage(), List.of(), error.retryDelay());
  }

  private static ExportResult ofGrpc(GrpcStatusException error) {
    Cause cause =
        switch (error.status()) {
          case UNAUTHENTICATED, PERMISSION_DENIED -> Cause.CREDENTIALS;
          case UNIMPLEMENTED -> Cause.NO_BACKEND;
          case RESOURCE_EXHAUSTED, UNAVAILABLE -> Cause.BUSY;
          case DEADLINE_EXCEEDED -> Cause.NO_ANSWER;
          default -> Cause.OTHER;
        };
    boolean isTooLarge = TOO_LARGE.matcher(error.getMessage()).find();
    return new ExportResult(
        kind(error),
        isTooLarge ? Cause.TOO_LARGE : cause,
        error.getMessage(),
        List.of(),
        error.retryDelay());
  }

  private static Kind kind(GrpcStatusException error) {
    if (error.status() == GrpcStatusCode.INVALID_ARGUMENT
        || TOO_LARGE.matcher(error.getMessage()).find()) {
      return Kind.REJECTED;
    }
    return GRPC_RETRY.contains(error.status()) ? Kind.RETRY : Kind.UNCLEAR;
  }

  private static String firstLine(Throwable... thrown) {
    String message =
        Arrays.stream(thrown)
            .filter(Objects::nonNull)
            .map(Throwable::getMessage)
            .filter(Objects::nonNull)
            .findFirst()
            .orElseGet(() -> Arrays.toString(thrown));
    return message.lines().findFirst().orElse(message).replaceFirst(":$", "");
  }
}
