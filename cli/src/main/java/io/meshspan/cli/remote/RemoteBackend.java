package io.meshspan.cli.remote;

import io.meshspan.backend.Ports;
import io.meshspan.cli.common.BackendPort;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.ProgramName;
import io.meshspan.cli.common.UserErrorException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;

/** HTTP client of a running backend. */
public final class RemoteBackend {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int MAX_REASON_BYTES = 400;

  static {
    // A JVM that exits waits 300 ms for a thread in native code, and Java 17 cannot close a client.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () ->
                    Thread.getAllStackTraces().keySet().stream()
                        .filter(it -> it.getName().endsWith("-SelectorManager"))
                        .forEach(Thread::interrupt)));
  }

  private final URI endpoint;
  private final Supplier<Optional<String>> currentToken;
  private final HttpClient http;

  RemoteBackend(URI endpoint, Supplier<Optional<String>> currentToken, Optional<SSLContext> tls) {
    this.endpoint = endpoint;
    this.currentToken = currentToken;
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10));
    tls.ifPresent(client::sslContext);
    if (endpoint.getScheme().equals("http")) {
      // The default context would read all of the JDK's certificates.
      client.sslContext(new SSLContext(null, null, "none") {}).sslParameters(new SSLParameters());
    }
    this.http = client.build();
  }

  /**
   * Sends a GET request.
   *
   * @param path with an encoded query string
   * @throws UserErrorException if the backend is unreachable or rejects the token
   */
  public HttpResponse<InputStream> get(String path) {
    return send(HttpRequest.newBuilder(at(path)).GET());
  }

  /** Sends a GET request whose response may take any time to begin. */
  public HttpResponse<InputStream> download(String path) {
    return sendWithoutTimeout(HttpRequest.newBuilder(at(path)).GET());
  }

  /** Sends a GET request with a header. */
  public HttpResponse<InputStream> get(String path, String header, String value) {
    return send(HttpRequest.newBuilder(at(path)).header(header, value).GET());
  }

  /** Sends a DELETE request. */
  public HttpResponse<InputStream> delete(String path) {
    return send(HttpRequest.newBuilder(at(path)).DELETE());
  }

  /** Posts protobuf. Throws the same exceptions as {@link #get}. */
  public HttpResponse<InputStream> post(String path, byte[] message) {
    return post(path, "application/x-protobuf", message);
  }

  /** Posts a body of any type. */
  public HttpResponse<InputStream> post(String path, String type, byte[] message) {
    return post(path, Map.of("Content-Type", type), message);
  }

  /** Posts a body with these headers. An interrupt closes the request. */
  public HttpResponse<InputStream> post(String path, Map<String, String> headers, byte[] message) {
    HttpRequest.Builder request = HttpRequest.newBuilder(at(path));
    headers.forEach(request::header);
    return send(request.POST(BodyPublishers.ofByteArray(message)));
  }

  /** Whether the token is valid, but not for this request (RFC 6750 §3.1). */
  private static boolean lacksRight(HttpResponse<?> response) {
    return response.statusCode() == 403
        && response
            .headers()
            .firstValue("www-authenticate")
            .orElse("")
            .contains("insufficient_scope");
  }

  private URI at(String path) {
    return URI.create(endpoint.toString().replaceAll("/+$", "") + path);
  }

  private HttpResponse<InputStream> send(HttpRequest.Builder request) {
    return sendWithoutTimeout(request.timeout(TIMEOUT));
  }

  private HttpResponse<InputStream> sendWithoutTimeout(HttpRequest.Builder request) {
    Optional<String> token = currentToken.get();
    token.ifPresent(text -> request.header("Authorization", "Bearer " + text));
    try {
      HttpResponse<InputStream> response = http.send(request.build(), BodyHandlers.ofInputStream());
      if (response.statusCode() >= 400) {
        boolean isOtlp = response.uri().getPath().endsWith("/v1/traces");
        (isOtlp ? BackendPort.OTLP : BackendPort.WEB_UI)
            .check(endpoint, response.headers().firstValue(Ports.HEADER));
      }
      if (response.statusCode() == 401) {
        response.body().close();
        throw new UserErrorException(
            endpoint
                + (token.isPresent() ? " rejects the token" : " requires a token")
                + ": specify its file with --token-file FILE");
      }
      if (lacksRight(response)) {
        try (InputStream body = response.body()) {
          String reason =
              new String(body.readNBytes(MAX_REASON_BYTES), StandardCharsets.UTF_8).strip();
          throw new UserErrorException(endpoint + " denies the request: " + Printable.line(reason));
        }
      }
      return response;
    } catch (SSLException e) {
      throw new UserErrorException(
          "TLS with "
              + endpoint
              + " failed ("
              + e.getMessage()
              + "): "
              + (e instanceof SSLHandshakeException
                  ? "specify its certificate with --ca-cert FILE"
                  : "use http:// if it has no TLS"),
          e);
    } catch (IOException e) {
      if (endpoint.getScheme().equals("http")
          && !(e instanceof ConnectException || e instanceof HttpTimeoutException)) {
        throw new UserErrorException(
            endpoint + " closed the connection: use https:// with --endpoint if it has TLS", e);
      }
      throw new UserErrorException(
          "no response from "
              + endpoint
              + ": start a backend ("
              + ProgramName.commandLine("up")
              + "), or specify its address with --endpoint",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserErrorException("interrupted during a request to the backend", e);
    }
  }

  @Override
  public String toString() {
    return endpoint.toString();
  }
}
