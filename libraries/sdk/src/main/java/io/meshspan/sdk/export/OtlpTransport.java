package io.meshspan.sdk.export;

import io.meshspan.sdk.otlp.MalformedOtlpException;
import io.meshspan.sdk.otlp.PartialSuccess;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.GrpcResponse;
import io.opentelemetry.sdk.common.export.GrpcSender;
import io.opentelemetry.sdk.common.export.GrpcStatusCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.MessageWriter;

/** Sends OTLP requests over HTTP or gRPC and interprets the responses. */
interface OtlpTransport {
  void send(MessageWriter request, CompletableResultCode result);

  static OtlpTransport over(HttpSender sender) {
    return (request, result) ->
        sender.send(request, response -> settle(response, result), result::failExceptionally);
  }

  static OtlpTransport over(GrpcSender sender) {
    return (request, result) ->
        sender.send(request, response -> settle(response, result), result::failExceptionally);
  }

  private static void settle(HttpResponse response, CompletableResultCode result) {
    if (response.getStatusCode() / 100 == 2) {
      accepted(response.getStatusCode(), response.getResponseBody(), result);
    } else {
      result.failExceptionally(
          new HttpStatusException(response.getStatusCode(), response.getStatusMessage()));
    }
  }

  private static void settle(GrpcResponse response, CompletableResultCode result) {
    if (response.getStatusCode() == GrpcStatusCode.OK) {
      accepted(200, response.getResponseMessage(), result);
    } else {
      result.failExceptionally(
          new GrpcStatusException(response.getStatusCode(), response.getStatusDescription()));
    }
  }

  /** Succeeds unless the response contains a {@code partial_success}. */
  private static void accepted(int status, byte[] response, CompletableResultCode result) {
    try {
      PartialSuccess partial = PartialSuccess.read(response);
      if (partial.rejectedSpans() > 0 || !partial.message().isEmpty()) {
        result.failExceptionally(new PartialSuccessException(partial));
      } else {
        result.succeed();
      }
    } catch (MalformedOtlpException e) {
      if (response[0] == '{') { // some backends always respond in JSON
        result.succeed();
      } else {
        result.failExceptionally(
            new HttpStatusException(status, "(the response is not OTLP: " + e.getMessage() + ")"));
      }
    }
  }
}
