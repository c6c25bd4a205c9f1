package io.meshspan.sdk.tls;

import io.meshspan.sdk.export.HttpStatusException;
import io.meshspan.sdk.export.ReceivedResponse;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.Compressor;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Sends each message once, over a connection with the current TLS context. Connections with an
 * earlier one expire. The context's trust manager authenticates the server: the JDK's by host name,
 * a SPIFFE one by ID. Thread-safe.
 */
final class TlsSender implements HttpSender {
  private final HttpSenderConfig settings;
  private final Supplier<SSLContext> context;
  private final AtomicReference<Connection> connection = new AtomicReference<>();

  private record Connection(SSLContext context, HttpClient client) {}

  TlsSender(HttpSenderConfig settings, Supplier<SSLContext> context) {
    this.settings = settings;
    this.context = context;
  }

  @Override
  public void send(
      MessageWriter message, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
    try {
      var unused =
          client()
              .sendAsync(request(message), BodyHandlers.ofInputStream())
              .thenApply(this::response)
              .whenComplete(
                  (response, failure) -> {
                    if (failure == null) {
                      onResponse.accept(response);
                    } else {
                      onError.accept(failure.getCause() == null ? failure : failure.getCause());
                    }
                  });
    } catch (IOException e) {
      onError.accept(e);
    }
  }

  /** Not locked, since the supplier may block. */
  private HttpClient client() throws IOException {
    SSLContext tls;
    try {
      tls = Objects.requireNonNull(context.get(), "the supplier returned null");
    } catch (RuntimeException e) {
      // Handled like an unavailable backend: the next attempt may succeed.
      throw new SSLException("no TLS context: " + e.getMessage(), e);
    }
    Connection current = connection.get();
    if (current == null || current.context() != tls) {
      HttpClient client =
          HttpClient.newBuilder()
              .sslContext(tls)
              .connectTimeout(settings.getConnectTimeout())
              .build();
      current = new Connection(tls, client);
      connection.set(current);
    }
    return current.client();
  }

  private HttpRequest request(MessageWriter message) throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(settings.getEndpoint()).timeout(settings.getTimeout());
    settings
        .getHeadersSupplier()
        .get()
        .forEach((name, values) -> values.forEach(value -> request.header(name, value)));
    request.header("Content-Type", settings.getContentType());
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    Compressor compressor = settings.getCompressor();
    if (compressor == null) {
      message.writeMessage(body);
    } else {
      request.header("Content-Encoding", compressor.getEncoding());
      try (OutputStream compressed = compressor.compress(body)) {
        message.writeMessage(compressed);
      }
    }
    return request.POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray())).build();
  }

  private HttpResponse response(java.net.http.HttpResponse<InputStream> response) {
    int maxBytes = (int) Math.min(settings.getMaxResponseBodySize(), Integer.MAX_VALUE);
    try (InputStream body = response.body()) {
      HttpStatusException.throwUnlessOk(
          response.uri(),
          response.statusCode(),
          "",
          name -> response.headers().firstValue(name).orElse(null));
      return new ReceivedResponse(response.statusCode(), body.readNBytes(maxBytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public CompletableResultCode shutdown() {
    connection.set(null);
    return CompletableResultCode.ofSuccess();
  }
}
