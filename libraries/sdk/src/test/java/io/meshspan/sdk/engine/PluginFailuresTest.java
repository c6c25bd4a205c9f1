package io.meshspan.sdk.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingResult;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests that exceptions of samplers and processors never reach the application. */
class PluginFailuresTest {
  private final InMemorySpanExporter ended = InMemorySpanExporter.create();

  private Tracer tracer(Sampler sampler) {
    return TestedEngine.MESHSPAN
        .start(sampler, SpanLimits.getDefault(), new Broken(), SimpleSpanProcessor.create(ended))
        .get("broken");
  }

  @Test
  void aProcessorThatThrowsDoesNotStopTheOthers() {
    tracer(Sampler.alwaysOn()).spanBuilder("a").startSpan().end();

    assertThat(ended.getFinishedSpanItems()).hasSize(1);
  }

  @Test
  void aSamplerThatThrowsDropsTheSpan() {
    Span span = tracer(new BrokenSampler(PluginFailuresTest::broken)).spanBuilder("a").startSpan();

    assertThat(span.isRecording()).isFalse();
    assertThat(span.getSpanContext().isValid()).isTrue();
  }

  @Test
  void aSamplerThatReturnsNullDropsTheSpan() {
    Span span = tracer(new BrokenSampler(() -> null)).spanBuilder("a").startSpan();

    assertThat(span.isRecording()).isFalse();
  }

  @Test
  void attributesThatThrowAreOmitted() {
    List<String> unreadable =
        new AbstractList<>() {
          @Override
          public String get(int index) {
            throw new IllegalStateException("closed");
          }

          @Override
          public int size() {
            return 2;
          }
        };
    Span span = tracer(Sampler.alwaysOn()).spanBuilder("a").startSpan();
    span.setAttribute(AttributeKey.stringArrayKey("list"), unreadable);
    span.recordException(
        new RuntimeException() {
          @Override
          public String getMessage() {
            throw new IllegalStateException("no words");
          }
        });
    span.end();

    assertThat(ended.getFinishedSpanItems().get(0).getAttributes().isEmpty()).isTrue();
    assertThat(ended.getFinishedSpanItems().get(0).getEvents()).hasSize(1);
  }

  @Test
  void anErrorInTheCodeOfAnExceptionOrAListIsNotThrown() {
    List<String> notLoadable =
        new AbstractList<>() {
          @Override
          public String get(int index) {
            throw new NoClassDefFoundError("redeployed");
          }

          @Override
          public int size() {
            return 1;
          }
        };
    Span span = tracer(Sampler.alwaysOn()).spanBuilder("a").startSpan();
    span.setAttribute(AttributeKey.stringArrayKey("list"), notLoadable);
    span.recordException(new UnreadableException());
    span.end();

    assertThat(ended.getFinishedSpanItems().get(0).getEvents()).hasSize(1);
  }

  @Test
  void aSamplerThatThrowsAnUnreadableExceptionDropsTheSpan() {
    Sampler sampler =
        new BrokenSampler(
            () -> {
              throw new UnreadableException();
            });

    assertThat(tracer(sampler).spanBuilder("a").startSpan().isRecording()).isFalse();
  }

  private static final class UnreadableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      throw new NoClassDefFoundError("redeployed");
    }
  }

  private static final class Broken implements SpanProcessor {
    @Override
    public void onStart(Context parent, ReadWriteSpan span) {
      throw new IllegalStateException("at the start");
    }

    @Override
    public boolean isStartRequired() {
      return true;
    }

    @Override
    public void onEnd(ReadableSpan span) {
      throw new NoClassDefFoundError("redeployed");
    }

    @Override
    public boolean isEndRequired() {
      return true;
    }
  }

  private static SamplingResult broken() {
    throw new IllegalStateException("no rules");
  }

  private record BrokenSampler(Supplier<SamplingResult> answer) implements Sampler {
    @Override
    public SamplingResult shouldSample(
        Context parent,
        String traceId,
        String name,
        SpanKind kind,
        Attributes attributes,
        List<LinkData> links) {
      return answer.get();
    }

    @Override
    public String getDescription() {
      return "broken";
    }
  }
}
