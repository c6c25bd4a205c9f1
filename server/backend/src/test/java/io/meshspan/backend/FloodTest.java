package io.meshspan.backend;

import static io.meshspan.backend.SentSpans.bytes;
import static io.meshspan.backend.SentSpans.entry;
import static io.meshspan.backend.SentSpans.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backend with the smallest heap that the manual allows. An OutOfMemoryError ends it. */
@Tag("process")
final class FloodTest {
  private static final int HEAP_MEGABYTES = 128;
  private static final int BATCHES = 15;
  private static final int BATCH_SIZE = 512;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final AtomicLong ids = new AtomicLong();
  private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
  @TempDir Path data;

  @Test
  void acknowledgedSpansSurviveAFloodOfLogsAndLargeSpans() throws IOException {
    try (BackendProcess backend = BackendProcess.start(data, HEAP_MEGABYTES)) {
      Runnable logs = () -> untilStored(backend, "/v1/logs", logs());
      Runnable spans =
          () -> sendSpans(backend, id -> span(id).addAttributes(entry("text", text(stack(id)))));
      Stream.of(logs, logs, spans, spans)
          .map(
              batch ->
                  CompletableFuture.runAsync(
                      () -> LongStream.range(0, BATCHES).forEach(any -> batch.run()),
                      task -> new Thread(task).start()))
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertAllAreStored();
  }

  @Test
  void aMessageThatWouldFillTheHeapWhenDecodedGets503() throws Exception {
    Span.Builder withEvents = span(1);
    for (int i = 0; i < 4_000; i++) {
      withEvents.addEvents(Span.Event.getDefaultInstance());
    }
    Span.Builder[] spans =
        Stream.generate(() -> withEvents).limit(1_000).toArray(Span.Builder[]::new);
    try (BackendProcess backend = BackendProcess.start(data, HEAP_MEGABYTES)) {
      assertThat(post(backend, "/v1/traces", SentSpans.of("shop", spans).toByteArray()))
          .isEqualTo(503);
      sendSpans(backend, FloodTest::span);
    }
    assertAllAreStored();
  }

  private void assertAllAreStored() throws IOException {
    assertThat(acknowledged).isNotEmpty();
    try (DiskStore store = DiskStore.open(data, DiskStoreOptions.standard())) {
      store.observe(
          SpanProjection.of(TimeRange.ALWAYS, SpanPredicate.anything()),
          span -> {
            acknowledged.remove(span.traceId().low());
            return Next.CONTINUE;
          });
    }
    assertThat(acknowledged).isEmpty();
  }

  private static Span.Builder span(long id) {
    return SentSpans.span(id, "order").setTraceId(bytes(1, id));
  }

  /** 6 KB that hardly compress. */
  private static String stack(long id) {
    byte[] random = new byte[4_500];
    new Random(id).nextBytes(random);
    return Base64.getEncoder().encodeToString(random);
  }

  private List<Long> nextIds() {
    return Stream.generate(ids::incrementAndGet).limit(BATCH_SIZE).toList();
  }

  private byte[] logs() {
    var request = ExportLogsServiceRequest.newBuilder();
    var scope = request.addResourceLogsBuilder().addScopeLogsBuilder();
    for (long id : nextIds()) {
      scope
          .addLogRecordsBuilder()
          .setTraceId(bytes(1, id))
          .setFlags(1)
          .addAttributes(entry("exception.type", text("IOException")))
          .addAttributes(entry("exception.stacktrace", text(stack(id))));
    }
    return request.build().toByteArray();
  }

  private void sendSpans(BackendProcess backend, LongFunction<Span.Builder> span) {
    List<Long> batch = nextIds();
    Span.Builder[] spans = batch.stream().map(span::apply).toArray(Span.Builder[]::new);
    untilStored(backend, "/v1/traces", SentSpans.of("shop", spans).toByteArray());
    acknowledged.addAll(batch);
  }

  private void untilStored(BackendProcess backend, String path, byte[] body) {
    int status =
        await()
            .dontCatchUncaughtExceptions()
            .atMost(Duration.ofMinutes(2))
            .until(() -> post(backend, path, body), each -> each != 503);
    assertThat(status).isEqualTo(200);
  }

  private int post(BackendProcess backend, String path, byte[] body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + backend.otlpHttp() + path))
            .header("Content-Type", "application/x-protobuf")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    return http.send(request, BodyHandlers.discarding()).statusCode();
  }
}
