package io.meshspan.bench.requests;

import io.meshspan.bench.process.TracedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A running service. */
final class Service implements AutoCloseable {
  private final HttpClient client = HttpClient.newHttpClient();
  private final TracedProcess traced;
  private final HttpRequest request;

  /** Starts the service and waits until it takes requests. */
  Service(TracingSetup tracing) throws IOException {
    traced = TracedProcess.start("http/protobuf", tracing.arguments());
    String port = traced.process().inputReader().readLine();
    request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/orders/tea")).build();
  }

  /** Sends concurrent requests and waits for the responses. */
  void request(int count) {
    CompletableFuture.allOf(
            Stream.generate(() -> client.sendAsync(request, HttpResponse.BodyHandlers.discarding()))
                .limit(count)
                .map(response -> response.thenAccept(Service::check))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  private static void check(HttpResponse<Void> response) {
    if (response.statusCode() != 200) {
      throw new IllegalStateException("the service answered " + response.statusCode());
    }
  }

  long cpuNanos() {
    return traced.process().info().totalCpuDuration().orElseThrow().toNanos();
  }

  long spansReceived() {
    return traced.backend().spansReceived();
  }

  @Override
  public void close() {
    traced.close();
  }
}
