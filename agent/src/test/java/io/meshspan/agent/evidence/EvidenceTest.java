package io.meshspan.agent.evidence;

import static io.meshspan.api.runtime.RuntimeAttributes.RUNTIME_MESSAGE_ID;
import static io.meshspan.api.runtime.RuntimeAttributes.RUNTIME_STATUS_PERIOD;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.meshspan.api.runtime.MessageLevel;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EvidenceTest implements EvidenceHost {
  private static final EvidenceSource TICKS =
      (now, reports) -> reports.accept(spans -> spans.message("at " + now, MessageLevel.WARN));

  private final List<SpanData> ended = new ArrayList<>();
  private final BlockingQueue<Throwable> warnings = new LinkedBlockingQueue<>();
  private final Evidence evidence = new Evidence(this);
  private Optional<EvidenceChannel> channel = Optional.empty();

  @Test
  void theNewestReportsWaitForAnSdkAndKeepTheirTimes() {
    for (int now = 0; now < 1_000; now++) {
      evidence.poll(List.of(TICKS), now);
    }
    Instant opened = Instant.now();
    open(true);
    evidence.poll(List.of(), 1_000);

    assertThat(spans("runtime.message"))
        .hasSize(ReportQueue.CAPACITY - 1) // and the status
        .allMatch(span -> span.getStartEpochNanos() == span.getEndEpochNanos())
        .noneMatch(span -> Instant.EPOCH.plusNanos(span.getEndEpochNanos()).isAfter(opened))
        .extracting(span -> span.getAttributes().get(RUNTIME_MESSAGE_ID))
        .endsWith("at 999");
  }

  @ParameterizedTest
  @CsvSource({"true, 13, 5.0", "false, 3,"})
  void onlyAHeartbeatIsFrequentAndHasAPeriod(boolean hasHeartbeat, int count, Double period) {
    open(hasHeartbeat);
    for (int second = 0; second <= 60; second++) {
      evidence.poll(List.of(), SECONDS.toNanos(second));
    }

    assertThat(spans("runtime.status"))
        .hasSize(count)
        .extracting(span -> span.getAttributes().get(RUNTIME_STATUS_PERIOD))
        .containsOnly(period);
  }

  @Test
  void aFailingSourceIsLoggedAndDoesNotStopTheOthers() throws InterruptedException {
    EvidenceSource failing =
        (now, reports) -> {
          throw now == 0 ? new OutOfMemoryError() : new AssertionError("at " + now);
        };
    open(true);
    for (int now = 0; now < 3; now++) {
      evidence.poll(List.of(failing, TICKS), now);
    }

    assertThat(spans("runtime.message")).hasSize(3);
    assertThat(warnings.poll(1, MINUTES)).hasMessage("at 1");
    assertThat(warnings).isEmpty();
  }

  @Test
  void aPollThatOutlastsADetachRecordsNoSpan() {
    open(true);
    EvidenceSource detaching = (now, reports) -> evidence.stop();

    evidence.poll(List.of(TICKS, detaching), 0);

    assertThat(ended).isEmpty();
  }

  private void open(boolean hasHeartbeat) {
    SdkTracerProvider tracers =
        SdkTracerProvider.builder().addSpanProcessor(new Recorder(ended)).build();
    Meshspan meshspan = Meshspan.of(OpenTelemetrySdk.builder().setTracerProvider(tracers).build());
    channel = Optional.of(new EvidenceChannel(meshspan, Attributes.empty(), hasHeartbeat));
  }

  private List<SpanData> spans(String name) {
    return ended.stream().filter(span -> span.getName().equals(name)).toList();
  }

  private record Recorder(List<SpanData> ended) implements SpanProcessor {
    @Override
    public void onStart(Context parent, ReadWriteSpan span) {}

    @Override
    public boolean isStartRequired() {
      return false;
    }

    @Override
    public void onEnd(ReadableSpan span) {
      ended.add(span.toSpanData());
    }

    @Override
    public boolean isEndRequired() {
      return true;
    }
  }

  @Override
  public String setting(String property) {
    return "";
  }

  @Override
  public SpanContext currentSpan() {
    return SpanContext.getInvalid();
  }

  @Override
  public Optional<EvidenceChannel> channel(Urgency urgency) {
    return channel;
  }

  @Override
  public void inform(String message) {}

  @Override
  public void warn(String message, Throwable failure) {
    warnings.add(failure);
  }
}
