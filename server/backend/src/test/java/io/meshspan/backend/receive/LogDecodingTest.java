package io.meshspan.backend.receive;

import static io.meshspan.backend.SentSpans.entry;
import static io.meshspan.backend.SentSpans.text;
import static io.meshspan.backend.receive.SentLogs.ERROR;
import static io.meshspan.backend.receive.SentLogs.json;
import static io.meshspan.backend.receive.SentLogs.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.logs.LogIngest;
import io.meshspan.backend.receive.otlp.DiscardedMetrics;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.backend.receive.otlp.OtlpLogsDecoder;
import io.meshspan.backend.receive.otlp.SignalDecoder;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.LogSpans;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Decodes and counts log records, without a backend. */
final class LogDecodingTest {
  private final SentLogs sent = new SentLogs();
  private final SignalDecoder logs =
      new OtlpLogsDecoder(new OtlpDecoder(ReceiveLimits.standard()), Clock.systemUTC());

  @Test
  void damagedRequestsAreDecodedOrRejectedAsMalformed() {
    Random random = new Random(Long.getLong("test.seed", 1));
    for (SignalDecoder decoder : List.of(logs, new DiscardedMetrics())) {
      for (int i = 0; i < 2_000; i++) {
        boolean isJson = random.nextBoolean();
        byte[] bytes =
            isJson
                ? json().getBytes(UTF_8)
                : request("shop", List.of(sent.exception(ERROR, "Failed"))).toByteArray();
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        bytes = Arrays.copyOf(bytes, Math.min(bytes.length, random.nextInt(4 * bytes.length)));
        try {
          assertThat((isJson ? decoder.decodeJson(bytes) : decoder.decode(bytes)).spans())
              .allMatch(LogSpans::isLog);
        } catch (RejectedMessageException e) {
          assertThat(e.kind()).isEqualTo(RejectedMessageException.Kind.MALFORMED);
        }
      }
    }
  }

  @Test
  void errorsOutsideOfTracesAreCountedOnceWithoutTheirValues() throws Exception {
    byte[] request =
        request(
                "shop",
                List.of(
                    sent.log(
                            ERROR,
                            "Can't bill 'big box' (id 17) to a@example.com user=x token: abc\nmore")
                        .clearTraceId(),
                    sent.log(
                            ERROR,
                            "Can't bill 'pen' (id f3a) to https://example.com/b user=y token: def")
                        .setFlags(2)))
            .toByteArray();
    List<String> counted = new ArrayList<>();
    try (SpanStore store = new MemoryStore(StoreLimits.ofThisJvm())) {
      LogIngest ingest =
          new LogIngest(
              store,
              batch ->
                  batch.forEach(
                      each ->
                          counted.add(
                              Attributes.text(each, LogSpans.COUNT)
                                  + " "
                                  + Attributes.text(each, LogSpans.TEXT))));

      ingest.append(logs.decode(request));
      ingest.append(logs.decode(request));

      assertThat(counted).containsExactly("2 Can't bill … (id …) to … user=… token: …");
      assertThat(store.counts().spans()).isZero();
    }
  }

  @Test
  void anErrorIsCountedByItsRootException() throws Exception {
    LogRecord.Builder wrapped =
        sent.exception(ERROR, "")
            .clearTraceId()
            .addAttributes(
                entry("exception.stacktrace", text("Outer\nCaused by: a.Root: no room\n\tat b")));

    assertThat(
            logs.decode(request("shop", List.of(wrapped)).toByteArray())
                .spans()
                .get(0)
                .attributes())
        .contains(
            Attribute.of(LogSpans.EXCEPTION_TYPE, "a.Root"),
            Attribute.of(LogSpans.EXCEPTION_MESSAGE, "no room"));
  }
}
