package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.spring.ReceivedSpans.Received;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application with the starter on a free port, and the spans that it sends to a backend. */
final class RunningService implements AutoCloseable {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final ConfigurableApplicationContext context;

  RunningService(Class<?> application, String... properties) {
    context =
        new SpringApplicationBuilder(application)
            .properties(
                "server.port=0",
                "spring.application.name=shop",
                "otel.exporter.otlp.endpoint=http://127.0.0.1:" + backend.otlpHttpPort())
            .run(Stream.of(properties).map("--"::concat).toArray(String[]::new));
  }

  /** A response, and the ID of the trace that the request was sent in. */
  record Response(int status, String body, String trace) {}

  static Response send(String method, int port, String path) {
    String trace = "1" + UUID.randomUUID().toString().replace("-", "").substring(1);
    try {
      HttpResponse<String> response =
          CLIENT.send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                  .method(method, HttpRequest.BodyPublishers.noBody())
                  .header("traceparent", "00-" + trace + "-00000000000000a1-01")
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      return new Response(response.statusCode(), response.body(), trace);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  Response get(String path) {
    return send("GET", port("server"), path);
  }

  /** The namespace is {@code server} or {@code management}. */
  int port(String namespace) {
    return context.getEnvironment().getRequiredProperty("local." + namespace + ".port", int.class);
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  /** Retries the assertions, since a server span may end after its response. */
  void awaitSpans(Consumer<List<Received>> assertions) {
    await()
        .atMost(Duration.ofSeconds(30))
        .pollDelay(Duration.ZERO)
        .untilAsserted(() -> assertions.accept(spans()));
  }

  /** Waits for the given number of spans in a response's trace. */
  List<Received> trace(Response response, int size) {
    awaitSpans(spans -> assertThat(inTrace(spans, response)).hasSize(size));
    return inTrace(spans(), response);
  }

  static List<Received> inTrace(List<Received> spans, Response response) {
    return spans.stream().filter(span -> span.trace().equals(response.trace())).toList();
  }

  List<Received> spans() {
    bean(MeshspanSdk.class).flush(Duration.ofSeconds(30));
    return new ReceivedSpans(backend).of("shop");
  }

  @Override
  public void close() {
    context.close();
    backend.close();
  }
}
