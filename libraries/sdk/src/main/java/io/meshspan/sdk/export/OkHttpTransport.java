package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.GrpcSenderConfig;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.Call;
import okhttp3.ConnectionSpec;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.TlsVersion;

/**
 * Posts requests with OkHttp, configured like OpenTelemetry's senders. Those do not expose response
 * headers, which contain the retry delay and redirect targets. Sends on the calling thread, without
 * retries. Thread-safe.
 */
final class OkHttpTransport {
  /** The header in which an interceptor hides a redirect from OkHttp. */
  static final String REDIRECT_TARGET = "Meshspan-Redirect-Target";

  /**
   * Without TLS the client does not load the JVM's trusted certificates, which takes longer than
   * the rest of the start.
   */
  private static final List<ConnectionSpec> PLAIN = List.of(ConnectionSpec.CLEARTEXT);

  private final OkHttpClient client;
  private final HttpUrl url;
  private final Supplier<Map<String, List<String>>> headers;
  private final Duration timeout;
  private final OkHttpThreads threads;
  private final ReceiverAddresses addresses;
  private final OkHttpRoutes routes;
  private OkHttpClient redirected; // null until a backend redirects to HTTPS
  private volatile boolean isShutDown;

  private OkHttpTransport(
      OkHttpClient.Builder client,
      HttpUrl url,
      Supplier<Map<String, List<String>>> headers,
      Duration timeout,
      ReceiverAddresses addresses) {
    this.addresses = addresses;
    this.routes = new OkHttpRoutes(addresses);
    routes.addTo(client);
    this.threads = new OkHttpThreads(client);
    this.client = client.build();
    this.url = url;
    this.headers = headers;
    this.timeout = bounded(timeout);
  }

  static OkHttpTransport of(HttpSenderConfig settings, ReceiverAddresses addresses) {
    HttpUrl url = HttpUrl.get(settings.getEndpoint());
    OkHttpClient.Builder client = client(settings.getConnectTimeout());
    if (settings.getProxyOptions() != null) {
      client.proxySelector(settings.getProxyOptions().getProxySelector());
    }
    if (url.isHttps()) {
      secure(client, settings.getSslContext(), settings.getTrustManager());
      restrict(client, settings.getEnabledProtocols());
    } else {
      client.connectionSpecs(PLAIN);
    }
    return new OkHttpTransport(
        client, url, settings.getHeadersSupplier(), settings.getTimeout(), addresses);
  }

  static OkHttpTransport of(GrpcSenderConfig settings, ReceiverAddresses addresses) {
    HttpUrl url = HttpUrl.get(settings.getEndpoint().resolve("/" + settings.getFullMethodName()));
    OkHttpClient.Builder client = client(settings.getConnectTimeout());
    if (url.isHttps()) {
      client.protocols(List.of(Protocol.HTTP_2, Protocol.HTTP_1_1));
      secure(client, settings.getSslContext(), settings.getTrustManager());
      restrict(client, settings.getEnabledProtocols());
    } else {
      client.protocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE)).connectionSpecs(PLAIN);
    }
    return new OkHttpTransport(
        client, url, settings.getHeadersSupplier(), settings.getTimeout(), addresses);
  }

  /** {@link #exchange} has the timeout: OkHttp's for reads and writes could end it earlier. */
  private static OkHttpClient.Builder client(Duration connectTimeout) {
    return new OkHttpClient.Builder()
        .connectTimeout(bounded(connectTimeout))
        .readTimeout(Duration.ZERO)
        .writeTimeout(Duration.ZERO)
        .addNetworkInterceptor(OkHttpTransport::keepBody);
  }

  private static Duration bounded(Duration timeout) {
    Duration max = Duration.ofMillis(Integer.MAX_VALUE);
    return timeout.compareTo(max) > 0 ? max : timeout;
  }

  private static void secure(
      OkHttpClient.Builder client, SSLContext context, X509TrustManager trusted) {
    if (context != null) {
      client.sslSocketFactory(
          context.getSocketFactory(), trusted == null ? defaultTrustManager() : trusted);
    }
  }

  private static X509TrustManager defaultTrustManager() {
    try {
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
      return Arrays.stream(factory.getTrustManagers())
          .filter(X509TrustManager.class::isInstance)
          .map(X509TrustManager.class::cast)
          .findFirst()
          .orElseThrow();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM has no default trust manager", e);
    }
  }

  private static void restrict(OkHttpClient.Builder client, List<String> tlsVersions) {
    if (tlsVersions != null && !tlsVersions.isEmpty()) {
      client.connectionSpecs(
          List.of(
              new ConnectionSpec.Builder(ConnectionSpec.COMPATIBLE_TLS)
                  .tlsVersions(
                      tlsVersions.stream().map(TlsVersion::forJavaName).toArray(TlsVersion[]::new))
                  .build()));
    }
  }

  /**
   * Hides unsafe redirects from OkHttp. It follows 301, 302 and 303 with GET, which drops the
   * spans, and 307 and 308 with all headers: a token must not reach another host or be sent
   * unencrypted. Redirects from HTTP to HTTPS are followed by {@link #execute}.
   */
  private static Response keepBody(Interceptor.Chain chain) throws IOException {
    Response response = chain.proceed(chain.request());
    String target = response.header("Location");
    boolean isHttps = chain.request().isHttps();
    return target == null
            || safeTarget(response, target).filter(to -> to.isHttps() == isHttps).isPresent()
        ? response
        : response.newBuilder().removeHeader("Location").header(REDIRECT_TARGET, target).build();
  }

  private static Optional<HttpUrl> safeTarget(Response response, String target) {
    HttpUrl from = response.request().url();
    return response.code() < 307 || target == null
        ? Optional.empty()
        : Optional.ofNullable(from.resolve(target))
            .filter(to -> to.host().equals(from.host()) && (to.isHttps() || !from.isHttps()));
  }

  private Response execute(Request request, Deadline deadline) throws IOException {
    Response response = deadline.watch(client.newCall(request)).execute();
    Optional<HttpUrl> secure = safeTarget(response, response.header(REDIRECT_TARGET));
    if (secure.isEmpty()) {
      return response;
    }
    response.close();
    return deadline
        .watch(withTls().newCall(request.newBuilder().url(secure.get()).build()))
        .execute();
  }

  private synchronized OkHttpClient withTls() {
    if (redirected == null) {
      redirected = client.newBuilder().connectionSpecs(List.of(ConnectionSpec.MODERN_TLS)).build();
    }
    return redirected;
  }

  interface Encoder {
    MessageBody encode() throws IOException;
  }

  /** Reads a response without closing it. */
  interface Reader<T> {
    T read(Response response) throws IOException;
  }

  /** Posts a message; calls exactly one of the callbacks. */
  <T> void post(
      Encoder encoder, Reader<T> reader, Consumer<T> onResponse, Consumer<Throwable> onError) {
    T response;
    try {
      response = exchange(encoder.encode(), reader);
    } catch (IOException | RuntimeException | LinkageError e) {
      onError.accept(e);
      return;
    }
    onResponse.accept(response);
  }

  private <T> T exchange(MessageBody body, Reader<T> reader) throws IOException {
    Request.Builder request = new Request.Builder().url(url).post(body);
    headers
        .get()
        .forEach((name, values) -> values.forEach(value -> request.addHeader(name, value)));
    ReportHeader.current().ifPresent(report -> request.header(ReportHeader.NAME, report));
    body.describe(request);
    if (addresses.claimRenewal()) {
      client.connectionPool().evictAll();
    }
    Deadline deadline = new Deadline();
    Future<?> timer = threads.after(timeout, deadline::pass);
    try (Response response = execute(request.build(), deadline)) {
      return reader.read(response);
    } catch (IOException e) {
      if (routes.failed(e)) {
        client.connectionPool().evictAll();
      }
      IOException failure = deadline.hasPassed() ? timedOut(e) : e;
      if (!(failure instanceof InterruptedIOException) || !body.isWritten()) {
        throw failure; // a backend that has received nothing is handled like a failed connection
      }
      IOException late = new NoAnswerException();
      late.initCause(failure);
      throw late;
    } finally {
      timer.cancel(false);
      if (isShutDown) { // the connection was in use then
        client.connectionPool().evictAll();
      }
    }
  }

  private static IOException timedOut(IOException cause) {
    IOException timeout = new InterruptedIOException("timeout");
    timeout.initCause(cause);
    return timeout;
  }

  /** Cancels the calls of one exchange when its time has passed. */
  private static final class Deadline {
    private Call call;
    private boolean hasPassed;

    synchronized Call watch(Call next) {
      call = next;
      if (hasPassed) {
        next.cancel();
      }
      return next;
    }

    synchronized void pass() {
      hasPassed = true;
      if (call != null) {
        call.cancel();
      }
    }

    synchronized boolean hasPassed() {
      return hasPassed;
    }
  }

  CompletableResultCode shutdown() {
    isShutDown = true;
    client.dispatcher().cancelAll();
    client.connectionPool().evictAll();
    threads.end();
    return CompletableResultCode.ofSuccess();
  }
}
