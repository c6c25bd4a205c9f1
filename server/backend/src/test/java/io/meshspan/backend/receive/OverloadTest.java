package io.meshspan.backend.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Duration;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpRequestWriter;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.SentSpans;
import io.meshspan.backend.TestServers;
import io.meshspan.backend.receive.ingest.ArrivalCounter;
import io.meshspan.backend.receive.ingest.ExporterReports;
import io.meshspan.backend.receive.ingest.Ingest;
import io.meshspan.backend.receive.ingest.IngestCodec;
import io.meshspan.backend.receive.ingest.IngestService;
import io.meshspan.backend.receive.ingest.MessageBudget;
import io.meshspan.backend.receive.ingest.MessageBudget.Reservation;
import io.meshspan.backend.receive.ingest.PlainTextCodec;
import io.meshspan.backend.receive.ingest.ReceiveCounter;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.backend.receive.otlp.OtlpGrpcCodec;
import io.meshspan.backend.receive.otlp.OtlpHttpCodec;
import io.meshspan.backend.receive.zipkin.ZipkinJsonDecoder;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The receivers while another message takes the whole budget. */
final class OverloadTest {
  private static final ReceiveLimits LIMITS = new ReceiveLimits(1 << 20, 1 << 20, 1 << 20);

  private final SpanStore store = new MemoryStore(new StoreLimits(1_000, 100, 1L << 28));
  private final MessageBudget budget = new MessageBudget(LIMITS);
  private final Reservation other = budget.open();
  private final AtomicInteger answered = new AtomicInteger();
  private volatile boolean endsAfterOneRequest;
  private Server server;

  @BeforeEach
  void occupy() throws RejectedMessageException {
    other.growTo(LIMITS.inFlightBytes());
    Ingest ingest =
        new Ingest(
            store,
            new ReceiveCounter(),
            new ArrivalCounter(Clock.systemUTC()),
            span -> span,
            batch -> {});
    OtlpDecoder otlp = new OtlpDecoder(LIMITS);
    server =
        TestServers.builder()
            .service(Receivers.GRPC_PATH, service(ingest, "grpc", new OtlpGrpcCodec(otlp)))
            .service(
                Receivers.HTTP_PATH,
                service(ingest, "x-protobuf", new OtlpHttpCodec(otlp, OtlpHttpCodec.PROTOBUF)))
            .service(
                Receivers.ZIPKIN_PATH,
                service(ingest, "json", new PlainTextCodec(new ZipkinJsonDecoder(LIMITS)::parse)))
            .decorator(
                (delegate, context, request) ->
                    delegate
                        .serve(context, request)
                        .mapHeaders(
                            headers -> {
                              answered.incrementAndGet();
                              if (!endsAfterOneRequest) {
                                return headers;
                              }
                              other.close();
                              // The exporter would wait for the five seconds that this header asks
                              // for.
                              return headers.toBuilder().removeAndThen("retry-after").build();
                            }))
            .build();
    server.start().join();
  }

  private IngestService service(Ingest ingest, String type, IngestCodec codec) {
    return new IngestService(
        ingest,
        budget,
        Map.of(MediaType.create("application", type), codec),
        new ExporterReports(Clock.systemUTC()));
  }

  @AfterEach
  void release() {
    server.close();
    store.close();
  }

  @Test
  void grpcClientsGetARetryDelay() throws Exception {
    byte[] batch = SentSpans.of("node-1", SentSpans.span(1, "a")).toByteArray();
    byte[] framed =
        ByteBuffer.allocate(5 + batch.length).put((byte) 0).putInt(batch.length).put(batch).array();
    AggregatedHttpResponse response = post("h2c", Receivers.GRPC_PATH, "application/grpc", framed);
    assertThat(response.headers().get("grpc-status")).isEqualTo("8");
    CodedInputStream status =
        CodedInputStream.newInstance(
            new ByteArrayInputStream(
                Base64.getDecoder().decode(response.headers().get("grpc-status-details-bin"))));
    assertThat(status.readTag()).isEqualTo(1 << 3);
    assertThat(status.readInt32()).isEqualTo(8);
    assertThat(status.readTag()).isEqualTo(2 << 3 | 2);
    assertThat(status.readString()).contains("send this one again later");
    assertThat(status.readTag()).isEqualTo(3 << 3 | 2);
    Any detail = Any.parseFrom(status.readByteArray());
    assertThat(detail.getTypeUrl()).isEqualTo("type.googleapis.com/google.rpc.RetryInfo");
    CodedInputStream retryInfo = detail.getValue().newCodedInput();
    assertThat(retryInfo.readTag()).isEqualTo(1 << 3 | 2);
    assertThat(Duration.parseFrom(retryInfo.readByteArray()).getSeconds()).isEqualTo(5);
    assertThat(status.isAtEnd()).isTrue();
  }

  @Test
  void httpClientsGetARetryDelay() {
    byte[] batch = SentSpans.of("node-1", SentSpans.span(1, "a")).toByteArray();
    AggregatedHttpResponse otlp =
        post("http", Receivers.HTTP_PATH, "application/x-protobuf", batch);
    assertThat(otlp.status().code()).isEqualTo(503);
    assertThat(otlp.headers().get("retry-after")).isEqualTo("5");
    AggregatedHttpResponse zipkin =
        post("http", Receivers.ZIPKIN_PATH, "application/json", new byte[] {'[', ']'});
    assertThat(zipkin.status().code()).isEqualTo(503);
    assertThat(zipkin.headers().get("retry-after")).isEqualTo("5");
  }

  @Test
  void aMessageThatCanNeverFitIsNotRetried() {
    HttpRequestWriter request = upload();
    request.write(HttpData.wrap(new byte[LIMITS.messageBytes() + 1]));
    request.close();
    WebClient client = WebClient.of("http://127.0.0.1:" + server.activeLocalPort());
    assertThat(client.blocking().execute(request).status().code()).isEqualTo(413);
  }

  @Test
  void anUploadHoldsItsBytesUntilItIsAborted() throws Exception {
    other.close();
    HttpRequestWriter request = upload();
    IngestService service =
        service(
            new Ingest(
                store,
                new ReceiveCounter(),
                new ArrivalCounter(Clock.systemUTC()),
                span -> span,
                batch -> {}),
            "x-protobuf",
            new OtlpHttpCodec(new OtlpDecoder(LIMITS), OtlpHttpCodec.PROTOBUF));
    var response = service.serve(ServiceRequestContext.of(request), request).aggregate();
    request.write(HttpData.wrap(new byte[10]));
    request.whenConsumed().join();
    other.growTo(LIMITS.inFlightBytes() - 10);
    assertThatThrownBy(() -> other.growTo(LIMITS.inFlightBytes())).hasMessageContaining("later");

    request.abort();
    await().until(response::isDone);
    assertThatCode(() -> budget.open().growTo(LIMITS.inFlightBytes())).doesNotThrowAnyException();
  }

  private static HttpRequestWriter upload() {
    return HttpRequest.streaming(
        RequestHeaders.of(
            HttpMethod.POST, Receivers.HTTP_PATH, "content-type", "application/x-protobuf"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"gRPC", "HTTP"})
  void exportersRetryUntilTheBatchIsStored(String protocol) {
    endsAfterOneRequest = true;
    String url = "http://127.0.0.1:" + server.activeLocalPort();
    RetryPolicy soon =
        RetryPolicy.builder()
            .setMaxAttempts(5)
            .setInitialBackoff(java.time.Duration.ofMillis(200))
            .setMaxBackoff(java.time.Duration.ofSeconds(5))
            .build();
    SpanExporter exporter =
        protocol.equals("gRPC")
            ? OtlpGrpcSpanExporter.builder().setEndpoint(url).setRetryPolicy(soon).build()
            : OtlpHttpSpanExporter.builder()
                .setEndpoint(url + Receivers.HTTP_PATH)
                .setRetryPolicy(soon)
                .build();
    try (SdkTracerProvider provider =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(exporter))
            .build()) {
      provider.get("test").spanBuilder("raft.commit").startSpan().end();

      CompletableResultCode sent = provider.forceFlush().join(20, TimeUnit.SECONDS);
      assertThat(sent.isSuccess()).isTrue();
    }
    assertThat(store.counts().spans()).isEqualTo(1);
    assertThat(answered).hasValue(2);
  }

  private AggregatedHttpResponse post(String protocol, String path, String type, byte[] body) {
    return WebClient.of(protocol + "://127.0.0.1:" + server.activeLocalPort())
        .execute(
            RequestHeaders.of(HttpMethod.POST, path, "content-type", type), HttpData.wrap(body))
        .aggregate()
        .join();
  }
}
