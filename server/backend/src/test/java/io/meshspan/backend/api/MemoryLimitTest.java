package io.meshspan.backend.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.meshspan.backend.GrpcClient;
import io.meshspan.backend.TestServers;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.jaeger.JaegerApi;
import io.meshspan.backend.api.jaeger.v3.JaegerV3Api;
import io.meshspan.backend.api.tempo.diff.TraceDiffEndpoint;
import io.meshspan.backend.http.PlainText;
import io.meshspan.proto.jaeger.GetTraceRequest;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.MemoryLimiter;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backend that allows one large response at a time. */
@Tag("slow")
final class MemoryLimitTest {
  private static final Duration LONG_WAIT = Duration.ofMinutes(1);
  private static final int SPANS = 2_500;

  /** The large trace must exceed the socket buffers. */
  private static final String TEXT = "x".repeat(8_000);

  private static final long LARGE = 1;
  private static final long SMALL = 2;

  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 100_000, 1L << 30));
  // This server does not ignore upgrades to HTTP/2, unlike the backend.
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private Server server;

  private void start(Duration maxWait) {
    store.append(LongStream.rangeClosed(1, SPANS).mapToObj(i -> span(LARGE, i)).toList());
    store.append(List.of(span(SMALL, SPANS + 1L)));
    QueryService queries = QueryService.of(store).withLimiter(MemoryLimiter.of(1, maxWait));
    ServerBuilder builder = TestServers.builder();
    new JaegerV3Api(queries).mount(builder);
    new JaegerApi(queries, (bytes, problems) -> List.of(), Clock.systemUTC()).mount(builder);
    builder.service("/diff", Endpoint.post(PlainText::of, new TraceDiffEndpoint(queries)));
    server = builder.build();
    server.start().join();
  }

  private static Span span(long trace, long i) {
    return Span.builder(new TraceId(0, trace), new SpanId(i), "raft.commit")
        .times(1_700_000_000_000_000_000L + i, 1_700_000_000_007_000_000L + i)
        .attributes(List.of(Attribute.of("text", TEXT)))
        .resource(Resource.ofService("node-1"))
        .build();
  }

  @AfterEach
  void end() {
    server.close();
    store.close();
  }

  /** A client that requests the large trace and reads only its first byte. */
  private Socket slowReader() throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(32_768);
    socket.connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.activeLocalPort()));
    socket
        .getOutputStream()
        .write(
            ("GET /api/traces/" + LARGE + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
    assertThat(socket.getInputStream().read()).isEqualTo('H');
    return socket;
  }

  private HttpRequest request(long trace) {
    return HttpRequest.newBuilder(
            URI.create("http://localhost:" + server.activeLocalPort() + "/api/traces/" + trace))
        .build();
  }

  private HttpResponse<String> get(long trace) throws Exception {
    return http.send(request(trace), BodyHandlers.ofString());
  }

  @Test
  void aRequestThatWaitsTooLongIsRejected() throws Exception {
    start(Duration.ofMillis(50));
    try (Socket slow = slowReader()) {
      assertThat(slow.isConnected()).isTrue();
      HttpResponse<String> response = get(LARGE);
      assertThat(response.statusCode()).isEqualTo(503);
      assertThat(response.body()).contains("1 large responses at a time", "try again");
      try (GrpcClient client = new GrpcClient(server.activeLocalPort())) {
        GetTraceRequest asked = GetTraceRequest.newBuilder().setTraceId("" + LARGE).build();
        assertThatThrownBy(
                () -> client.all("jaeger.api_v3.QueryService/GetTrace", asked, TracesData.parser()))
            .isInstanceOfSatisfying(
                StatusRuntimeException.class,
                thrown ->
                    assertThat(thrown.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
      }
    }
  }

  @Test
  void aWaitingRequestContinuesWhenAnotherClientDisconnects() throws Exception {
    start(LONG_WAIT);
    CompletableFuture<HttpResponse<String>> second;
    try (Socket slow = slowReader()) {
      second = http.sendAsync(request(LARGE), BodyHandlers.ofString());
      assertThat(slow.isConnected()).isTrue();
      assertThat(second).isNotDone();
    }
    await().atMost(LONG_WAIT).until(second::isDone);
    assertThat(second.join().statusCode()).isEqualTo(200);
    assertThat(get(LARGE).statusCode()).as("and the place is free again").isEqualTo(200);
  }

  @Test
  void aDiffDoesNotWaitForItsOwnPermit() throws Exception {
    start(LONG_WAIT);
    // Like a large trace, a missing one is looked up with a permit.
    String body = "{'base':{'traceId':'1'},'compare':{'traceId':'3'}}".replace('\'', '"');
    HttpRequest diff =
        HttpRequest.newBuilder(request(LARGE).uri().resolve("/diff"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    assertThat(http.send(diff, BodyHandlers.ofString()).body()).contains("03 not found");
  }

  @Test
  void smallTracesAreNotLimited() throws Exception {
    start(LONG_WAIT);
    try (Socket slow = slowReader()) {
      assertThat(slow.isConnected()).isTrue();
      for (int i = 0; i < 5; i++) {
        assertThat(get(SMALL).statusCode()).isEqualTo(200);
      }
    }
    assertThat(get(LARGE).statusCode()).isEqualTo(200);
    assertThat(get(3).statusCode()).isEqualTo(404);
    assertThat(get(LARGE).statusCode()).isEqualTo(200);
  }
}
