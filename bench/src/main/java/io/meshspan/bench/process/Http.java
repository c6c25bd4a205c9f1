package io.meshspan.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends requests to the APIs of backends. */
public final class Http {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();

  private Http() {}

  /** Returns the response whatever its status is. */
  public static HttpResponse<String> get(String url) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT).build();
    return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
  }

  /** Has no timeout, since it is for measuring slow views. */
  static CompletableFuture<HttpResponse<String>> getAsync(String url) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
    return CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString());
  }

  public static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  public static HttpResponse<String> postProtobuf(String url, byte[] body)
      throws IOException, InterruptedException {
    return post(url, "application/x-protobuf", body);
  }

  public static HttpResponse<String> post(String url, String type, byte[] body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(TIMEOUT)
            .header("Content-Type", type)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
  }
}
