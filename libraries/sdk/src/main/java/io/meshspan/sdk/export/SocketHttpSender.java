package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Sends OTLP over one open connection, on the calling thread. Thread-safe. */
public final class SocketHttpSender implements HttpSender {
  private final HttpSenderConfig settings;
  private final Supplier<SSLContext> tls;
  private final HttpSender fallback;
  private final RequestHead head;
  private final ReceiverAddresses addresses;
  private boolean usesFallback;
  private volatile Http1Connection connection;
  private volatile boolean isShutDown;

  /**
   * Creates a sender, which connects with the first request.
   *
   * @param tls called for each HTTPS request; a new context opens a new connection
   * @param fallback takes over at the first proxy or redirect. If it is null, the connection
   *     tunnels through a proxy, and a redirect fails
   */
  public SocketHttpSender(
      HttpSenderConfig settings, Supplier<SSLContext> tls, HttpSender fallback) {
    this(settings, tls, fallback, new ReceiverAddresses());
  }

  SocketHttpSender(
      HttpSenderConfig settings,
      Supplier<SSLContext> tls,
      HttpSender fallback,
      ReceiverAddresses addresses) {
    this.addresses = addresses;
    this.settings = settings;
    this.tls = tls;
    this.fallback = fallback;
    this.head = new RequestHead(settings);
  }

  @Override
  public synchronized void send(
      MessageWriter message, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
    try {
      HttpResponse response = usesFallback ? null : post(message, System.nanoTime());
      if (response != null) {
        onResponse.accept(response);
        return;
      }
    } catch (IOException | RuntimeException e) {
      int status = e instanceof HttpStatusException http ? http.status() : 0;
      if (fallback == null || (status != 307 && status != 308)) {
        onError.accept(e);
        return;
      }
    }
    usesFallback = true;
    fallback.send(message, onResponse, onError);
  }

  /** Returns null if the fallback must send the message through a proxy. */
  private HttpResponse post(MessageWriter message, long start) throws IOException {
    var codec = settings.getCompressor();
    MessageWriter body = codec == null ? message : new MessageBody.Compressed(message, codec);
    String request = head.format(body.getContentLength());
    SSLContext context = settings.getEndpoint().getScheme().equals("https") ? context() : null;
    if (!addresses.claimRenewal() && connection != null && connection.isOpenWith(context)) {
      try {
        return connection.post(request, body, start);
      } catch (IOException e) {
        if (e instanceof HttpStatusException http ? http.status() != 408 : connection.isOverdue()) {
          connection.failed(e);
          throw e;
        }
        // The server may have closed the connection while it was idle.
      }
    }
    disconnect();
    Proxy proxy = proxy();
    if (proxy.type() != Proxy.Type.DIRECT && fallback != null) {
      return null;
    }
    connection = new Http1Connection(settings, proxy, context, new Connector(addresses));
    if (isShutDown) { // after the assignment, so that no shutdown misses the connection
      disconnect();
      throw new IOException("the exporter is shut down");
    }
    try {
      return connection.post(request, body, start);
    } catch (IOException e) {
      connection.failed(e);
      throw e;
    }
  }

  private Proxy proxy() {
    ProxySelector proxies = ProxySelector.getDefault();
    var found = proxies == null ? null : proxies.select(settings.getEndpoint());
    return found == null || found.isEmpty() ? Proxy.NO_PROXY : found.get(0);
  }

  private SSLContext context() throws SSLException {
    try {
      return Objects.requireNonNull(tls.get(), "the supplier returned null");
    } catch (RuntimeException e) {
      // Handled like an unavailable backend: the next attempt may succeed.
      throw new SSLException("no TLS context: " + e.getMessage(), e);
    }
  }

  private void disconnect() {
    if (connection != null) {
      connection.close();
    }
  }

  @Override
  public CompletableResultCode shutdown() {
    isShutDown = true;
    disconnect();
    return fallback == null ? CompletableResultCode.ofSuccess() : fallback.shutdown();
  }
}
