package io.meshspan.sdk.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.testing.trace.TestSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Batches for a receiver that limits the size of a request. */
final class BatchSplitterTest {
  private final List<SpanData> accepted = new ArrayList<>();
  private final BatchSplitter splitter = new BatchSplitter(this::receive, () -> this.now);
  private int maxBytes = 10_000;
  private int requests;
  private int rejections;
  private long ids;
  private long now;

  @Test
  void noSpanIsLostIfABatchIsFarAboveTheLimit() {
    ExportResult result = splitter.send(spans(512, 2_000));

    assertThat(result.lostSpans()).isEmpty();
    assertThat(accepted).hasSize(512).doesNotHaveDuplicates();
  }

  @Test
  void laterBatchesAreSplitBeforeTheyAreSent() {
    splitter.send(spans(64, 2_000));
    rejections = 0;

    assertThat(splitter.send(spans(64, 2_000))).isEqualTo(ExportResult.ACCEPTED);
    assertThat(rejections).isZero();
    assertThat(accepted).hasSize(128);
  }

  @Test
  void oneHugeSpanIsDroppedAndLeavesBatchesOfSmallSpansWhole() {
    List<SpanData> huge = spans(1, 50_000);
    ExportResult result =
        splitter.send(Stream.concat(huge.stream(), spans(31, 10).stream()).toList());
    requests = 0;
    splitter.send(spans(32, 10));

    assertThat(result.lostSpans()).flatMap(ExportResult.LostSpans::spans).isEqualTo(huge);
    assertThat(result.reason()).contains("413");
    assertThat(requests).isOne();
  }

  @Test
  void aReceiverThatRejectsEverySizeGetsFewRequests() {
    maxBytes = 0;
    splitter.send(spans(512, 10));

    assertThat(splitter.send(spans(512, 10)).kind()).isEqualTo(ExportResult.Kind.REJECTED);
    assertThat(requests).isLessThan(30);
  }

  @Test
  void aRaisedLimitIsNoticedWithinMinutes() {
    splitter.send(spans(64, 2_000));
    maxBytes = Integer.MAX_VALUE;
    now += Duration.ofMinutes(11).toNanos();
    requests = 0;

    splitter.send(spans(64, 2_000));

    assertThat(requests).isOne();
  }

  private ExportResult receive(List<SpanData> spans) {
    requests++;
    if (spans.stream().mapToInt(span -> span.getAttributes().toString().length()).sum()
        > maxBytes) {
      rejections++;
      return FailedExport.of(new HttpStatusException(413), spans);
    }
    accepted.addAll(spans);
    return ExportResult.ACCEPTED;
  }

  private List<SpanData> spans(int count, int length) {
    return Stream.<SpanData>generate(
            () ->
                TestSpanData.builder()
                    .setSpanContext(
                        SpanContext.create(
                            TraceId.fromLongs(1, 1),
                            SpanId.fromLong(++ids),
                            TraceFlags.getSampled(),
                            TraceState.getDefault()))
                    .setName("query")
                    .setAttributes(Attributes.builder().put("text", "x".repeat(length)).build())
                    .setKind(SpanKind.INTERNAL)
                    .setStatus(StatusData.unset())
                    .setStartEpochNanos(1)
                    .setEndEpochNanos(2)
                    .setHasEnded(true)
                    .build())
        .limit(count)
        .toList();
  }
}
