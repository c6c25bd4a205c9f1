package io.meshspan.sdk.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.sdk.otlp.RetryInfo;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.GrpcResponse;
import io.opentelemetry.sdk.common.export.GrpcSender;
import io.opentelemetry.sdk.common.export.GrpcSenderConfig;
import io.opentelemetry.sdk.common.export.GrpcStatusCode;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Consumer;
import okhttp3.Headers;
import okhttp3.Response;

/**
 * Sends OTLP over gRPC, one unary call per batch. A status other than OK becomes a {@link
 * GrpcStatusException} with the requested retry delay. Thread-safe.
 */
final class OkHttpGrpcSender implements GrpcSender {
  private static final String STATUS = "grpc-status";
  private static final int FRAME_HEADER_BYTES = 5;

  private final GrpcSenderConfig settings;
  private final OkHttpTransport transport;

  OkHttpGrpcSender(GrpcSenderConfig settings, ReceiverAddresses addresses) {
    this.settings = settings;
    this.transport = OkHttpTransport.of(settings, addresses);
  }

  @Override
  public void send(
      MessageWriter message, Consumer<GrpcResponse> onResponse, Consumer<Throwable> onError) {
    transport.post(
        () -> MessageBody.of(message, settings.getCompressor(), MessageBody.GRPC),
        this::read,
        onResponse,
        onError);
  }

  private GrpcResponse read(Response response) throws IOException {
    int maxBytes = (int) Math.min(settings.getMaxResponseBodySize(), Integer.MAX_VALUE - 8);
    byte[] frame = response.body().byteStream().readNBytes(maxBytes + 1);
    if (frame.length > maxBytes) {
      throw new IOException("the response exceeds " + maxBytes + " bytes");
    }
    // A call that fails immediately has its status in the headers, all others in the trailers.
    Headers trailers = response.header(STATUS) == null ? response.trailers() : response.headers();
    String status = trailers.get(STATUS);
    if (status == null) {
      throw notGrpc(response, frame);
    }
    if (!status.equals("0")) {
      throw new GrpcStatusException(code(status), description(trailers), retryDelay(trailers));
    }
    boolean isReadable = frame.length > FRAME_HEADER_BYTES && frame[0] == 0; // uncompressed
    return new OkResponse(
        isReadable ? Arrays.copyOfRange(frame, FRAME_HEADER_BYTES, frame.length) : new byte[0]);
  }

  /** A proxy or web server responded. */
  private static HttpStatusException notGrpc(Response response, byte[] body)
      throws HttpStatusException {
    HttpStatusException.throwUnlessOk(
        response.request().url().uri(),
        response.code(),
        response.message(),
        response::header,
        maxBytes -> body);
    return new HttpStatusException(response.code(), "without a gRPC status");
  }

  private static GrpcStatusCode code(String status) {
    try {
      return GrpcStatusCode.fromValue(Integer.parseInt(status));
    } catch (NumberFormatException e) {
      return GrpcStatusCode.UNKNOWN;
    }
  }

  /** Decodes percent-encoded UTF-8. */
  private static String description(Headers trailers) {
    String message = trailers.get("grpc-message");
    if (message == null) {
      return "";
    }
    try {
      return URLDecoder.decode(message.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException e) {
      return message;
    }
  }

  private static Duration retryDelay(Headers trailers) {
    String details = trailers.get("grpc-status-details-bin");
    try {
      return details == null
          ? Duration.ZERO
          : RetryInfo.delay(Base64.getDecoder().decode(details.strip()));
    } catch (IllegalArgumentException e) {
      return Duration.ZERO;
    }
  }

  @Override
  public CompletableResultCode shutdown() {
    return transport.shutdown();
  }

  private static final class OkResponse implements GrpcResponse {
    private final byte[] message;

    private OkResponse(byte[] message) {
      this.message = message;
    }

    @Override
    public GrpcStatusCode getStatusCode() {
      return GrpcStatusCode.OK;
    }

    @Override
    public String getStatusDescription() {
      return "";
    }

    @Override
    public byte[] getResponseMessage() {
      return message;
    }
  }
}
