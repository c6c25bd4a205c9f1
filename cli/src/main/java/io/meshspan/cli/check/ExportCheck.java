package io.meshspan.cli.check;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.proto.collector.trace.v1.ExportTracePartialSuccess;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Sends a span. A failure is attributed to the protocol, the token or the span. */
final class ExportCheck {
  private static final int GRPC_PERMISSION_DENIED = 7;
  private static final int GRPC_RESOURCE_EXHAUSTED = 8;
  private static final int GRPC_UNIMPLEMENTED = 12;
  private static final int GRPC_UNAVAILABLE = 14;
  private static final int GRPC_UNAUTHENTICATED = 16;
  private static final int UNREACHABLE_MILLIS = 500;

  private final CheckTarget target;
  private final ProbeSpan span;

  ExportCheck(CheckTarget target, ProbeSpan span) {
    this.target = target;
    this.span = span;
  }

  List<CheckStep> run() throws FailedStepException {
    try {
      return switch (target.protocol()) {
        case GRPC -> call();
        case HTTP -> post("application/x-protobuf", span.toOtlp());
        case ZIPKIN -> post("application/json", span.toZipkin());
        case JAEGER -> post("application/x-thrift", span.toThrift());
        case JAEGER_UDP -> sendDatagram();
      };
    } catch (SocketTimeoutException | HttpTimeoutException e) {
      throw new FailedStepException(
          "protocol",
          "port %d does not answer within %d s: check that it speaks %s"
              .formatted(target.port(), target.timeout().toSeconds(), target.protocol()));
    } catch (IOException e) {
      throw detectProtocol(e);
    }
  }

  private List<CheckStep> accepted() {
    return List.of(
        CheckStep.ok("protocol", target.protocol().toString()),
        CheckStep.ok("token", target.token().isPresent() ? "sent" : "not required"),
        CheckStep.ok("span", "accepted, trace " + span.traceId()));
  }

  private List<CheckStep> call() throws IOException, FailedStepException {
    GrpcExport.Response response = GrpcExport.export(target, span.toOtlp());
    if (!response.isGrpc()) {
      throw speaksOtlpOverHttp()
          ? ErrorExplanations.otherProtocol(target, SpanProtocol.HTTP)
          : ErrorExplanations.status(target, response.httpStatus(), response.body());
    }
    String message =
        ErrorExplanations.firstLine(response.message()).orElse("status " + response.status());
    return switch (response.status()) {
      case 0 -> accepted();
      case GRPC_UNAUTHENTICATED -> throw ErrorExplanations.token(target);
      case GRPC_PERMISSION_DENIED -> throw ErrorExplanations.denied(target, message);
      case GRPC_UNIMPLEMENTED ->
          throw new FailedStepException(
              "protocol",
              "port %d speaks gRPC but does not accept spans: OTLP usually has port 4317"
                  .formatted(target.port()));
      case GRPC_RESOURCE_EXHAUSTED, GRPC_UNAVAILABLE -> throw overloaded(message);
      default -> throw new FailedStepException("span", "rejected: " + message);
    };
  }

  private static FailedStepException overloaded(String message) {
    return new FailedStepException(
        "span", "the backend is overloaded (" + message + "): try again later");
  }

  private List<CheckStep> post(String type, byte[] body) throws IOException, FailedStepException {
    HttpResponse<byte[]> response = new HttpExport(target).post(target.url(), type, body);
    if (response.headers().firstValue("content-type").orElse("").startsWith("application/grpc")) {
      throw ErrorExplanations.otherProtocol(target, SpanProtocol.GRPC);
    }
    String text = new String(response.body(), StandardCharsets.UTF_8);
    switch (response.statusCode()) {
      case 200, 202, 204 -> {
        if (target.protocol() == SpanProtocol.HTTP) {
          checkPartialSuccess(response.body());
        }
        return accepted();
      }
      case 401 -> throw ErrorExplanations.token(target);
      case 403 -> throw ErrorExplanations.denied(target, text);
      case 429, 503 ->
          throw overloaded(
              ErrorExplanations.firstLine(text).orElse("status " + response.statusCode()));
      default ->
          throw speaksGrpc()
              ? ErrorExplanations.otherProtocol(target, SpanProtocol.GRPC)
              : ErrorExplanations.status(target, response.statusCode(), text);
    }
  }

  /** OTLP responses can have status 200 and reject spans. */
  private void checkPartialSuccess(byte[] body) throws FailedStepException {
    ExportTracePartialSuccess partial;
    try {
      partial = ExportTraceServiceResponse.parseFrom(body).getPartialSuccess();
    } catch (InvalidProtocolBufferException e) {
      throw new FailedStepException(
          "protocol", "the response of " + target.url() + " is not OTLP: check port and path");
    }
    if (partial.getRejectedSpans() > 0) {
      throw new FailedStepException("span", "rejected: " + partial.getErrorMessage());
    }
  }

  private List<CheckStep> sendDatagram() throws IOException, FailedStepException {
    byte[] message = span.toDatagram();
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(InetAddress.getByName(target.host()), target.port());
      socket.setSoTimeout(UNREACHABLE_MILLIS);
      socket.send(new DatagramPacket(message, message.length));
      socket.receive(new DatagramPacket(new byte[1], 1)); // fails early if the port is closed
    } catch (PortUnreachableException e) {
      throw new FailedStepException(
          "connection",
          "nothing listens on UDP port "
              + target.port()
              + ": start the backend, or check the port; with a token or TLS, Meshspan closes it");
    } catch (SocketTimeoutException e) {
      // Expected: UDP has no response.
    }
    return List.of(
        CheckStep.unknown("connection", "UDP has no response that would confirm the delivery"),
        CheckStep.unknown("span", "sent, trace " + span.traceId() + "; find it with --query URL"));
  }

  /** Finds out which protocol the port speaks after an invalid response. */
  private FailedStepException detectProtocol(IOException thrown) {
    if (target.protocol() != SpanProtocol.GRPC && speaksGrpc()) {
      return ErrorExplanations.otherProtocol(target, SpanProtocol.GRPC);
    }
    if (target.protocol() == SpanProtocol.GRPC && speaksOtlpOverHttp()) {
      return ErrorExplanations.otherProtocol(target, SpanProtocol.HTTP);
    }
    // Last, since a server without TLS may wait for the rest of the handshake.
    if (!target.isTls() && new ConnectionCheck(target).speaksTls()) {
      return new FailedStepException("tls", "the port speaks TLS: use https://");
    }
    return new FailedStepException(
        "protocol",
        "port %d does not speak %s (%s): check the port"
            .formatted(
                target.port(),
                target.protocol(),
                ErrorExplanations.firstLine(String.valueOf(thrown.getMessage()))
                    .orElse("no response")));
  }

  private boolean speaksGrpc() {
    try {
      return GrpcExport.export(target.withProtocol(SpanProtocol.GRPC), new byte[0]).isGrpc();
    } catch (IOException e) {
      return false;
    }
  }

  /** Sends an empty message, which is valid OTLP. */
  private boolean speaksOtlpOverHttp() {
    CheckTarget http = target.withProtocol(SpanProtocol.HTTP);
    try {
      int status =
          new HttpExport(http).post(http.url(), "application/x-protobuf", new byte[0]).statusCode();
      return status == 200 || status == 401;
    } catch (IOException e) {
      return false;
    }
  }
}
