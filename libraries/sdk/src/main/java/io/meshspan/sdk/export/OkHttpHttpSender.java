package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.util.function.Consumer;
import okhttp3.MediaType;
import okhttp3.Response;

/**
 * Sends OTLP over HTTP. A status other than 2xx becomes an {@link HttpStatusException} with details
 * from the response headers. Thread-safe.
 */
final class OkHttpHttpSender implements HttpSender {
  private final HttpSenderConfig settings;
  private final MediaType type;
  private final OkHttpTransport transport;

  OkHttpHttpSender(HttpSenderConfig settings, ReceiverAddresses addresses) {
    this.settings = settings;
    this.type = MediaType.get(settings.getContentType());
    this.transport = OkHttpTransport.of(settings, addresses);
  }

  @Override
  public void send(
      MessageWriter message, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
    transport.post(
        () -> MessageBody.of(message, settings.getCompressor(), type),
        this::read,
        onResponse,
        onError);
  }

  private HttpResponse read(Response response) throws IOException {
    HttpStatusException.throwUnlessOk(
        response.request().url().uri(),
        response.code(),
        response.message(),
        name -> response.header(name.equals("Location") ? OkHttpTransport.REDIRECT_TARGET : name),
        response.body().byteStream()::readNBytes);
    int maxBytes = (int) Math.min(settings.getMaxResponseBodySize(), Integer.MAX_VALUE);
    return new ReceivedResponse(response.code(), response.body().byteStream().readNBytes(maxBytes));
  }

  @Override
  public CompletableResultCode shutdown() {
    return transport.shutdown();
  }
}
