package io.meshspan.backend;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.Server;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.AllowedRoutes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class ListenersTest {
  private static final int MORE_THAN_THREADS = 500;

  @Test
  void slowQueryClientsDoNotDelaySpans() throws Exception {
    CountDownLatch readers = new CountDownLatch(1);
    HttpService slow =
        (context, request) -> {
          for (int i = 0; i < MORE_THAN_THREADS; i++) {
            context.blockingTaskExecutor().execute(() -> await(readers));
          }
          return HttpResponse.of(200);
        };
    HttpService spans =
        (context, request) ->
            HttpResponse.of(() -> HttpResponse.of(200), context.blockingTaskExecutor());
    try (Listeners listeners = new Listeners(Access.onLoopback(), false)) {
      int responses =
          listeners.open(
              ServerSpec.forQueries(
                  0, "answers", AllowedRoutes.QUERIES, server -> server.service("/", slow)));
      int receiver =
          listeners.open(ServerSpec.forSpans(0, "spans", server -> server.service("/", spans)));
      assertThat(statusOf(responses)).isEqualTo(200);
      assertThat(statusOf(receiver)).isEqualTo(200);
      readers.countDown();
    }
  }

  @Test
  void upgradesToHttp2AreIgnored() throws Exception {
    HttpService hello = (context, request) -> HttpResponse.of(200);
    try (Listeners listeners = new Listeners(Access.onLoopback(), false)) {
      int port =
          listeners.open(
              ServerSpec.forQueries(
                  0, "answers", AllowedRoutes.QUERIES, at -> at.service("/", hello)));
      HttpClient offersHttp2 = HttpClient.newHttpClient();
      assertThat(offersHttp2.send(request(port), BodyHandlers.discarding()).version())
          .isEqualTo(HttpClient.Version.HTTP_1_1);
    }
  }

  @Test
  void aRequestThatTimesOutSaysSo() throws Exception {
    HttpService hanging =
        (context, request) -> {
          context.setRequestTimeoutMillis(1);
          return HttpResponse.streaming();
        };
    try (Listeners listeners = new Listeners(Access.onLoopback(), false)) {
      int port =
          listeners.open(
              ServerSpec.forQueries(
                  0, "answers", AllowedRoutes.QUERIES, at -> at.service("/", hanging)));

      assertThat(HttpClient.newHttpClient().send(request(port), BodyHandlers.ofString()).body())
          .startsWith("503 Service Unavailable: the request timed out.");
    }
  }

  @Test
  void closingWaitsForAPendingRequest() throws Exception {
    CompletableFuture<Void> arrived = new CompletableFuture<>();
    CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    HttpService pending =
        (context, request) -> {
          arrived.complete(null);
          return HttpResponse.of(response);
        };
    try (Listeners listeners = new Listeners(Access.onLoopback(), false)) {
      int port = listeners.open(ServerSpec.forSpans(0, "spans", at -> at.service("/", pending)));
      Server server = listeners.servers().get(0);
      var received = HttpClient.newHttpClient().sendAsync(request(port), BodyHandlers.discarding());
      arrived.get(20, TimeUnit.SECONDS);
      assertThat(server.config().gracefulShutdown().timeout()).isPositive();

      CompletableFuture<?> closed = server.closeAsync();
      response.complete(HttpResponse.of(200));

      assertThat(received.get().statusCode()).isEqualTo(200);
      closed.join();
      Awaitility.await().until(() -> server.config().gracefulShutdown().timeout().isZero());
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static int statusOf(int port) throws IOException, InterruptedException {
    return HttpClient.newHttpClient().send(request(port), BodyHandlers.discarding()).statusCode();
  }

  private static HttpRequest request(int port) {
    return HttpRequest.newBuilder(URI.create("http://localhost:" + port))
        .timeout(Duration.ofSeconds(20))
        .build();
  }
}
