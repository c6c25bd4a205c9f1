package io.meshspan.api.annotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Recorder;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the API for agents and frameworks. */
class TracedCallTest {
  private final Recorder recorder = Recorder.recordingAll();

  @AfterEach
  void stop() {
    recorder.close();
  }

  static final class Model {
    @Traced("ml.inference")
    String infer(@SpanAttribute("ml.model.name") String name) {
      return name;
    }

    @Traced("ml.inference")
    CompletableFuture<String> inferLater(@SpanAttribute("ml.model.name") String name) {
      return new CompletableFuture<>();
    }

    @Traced("ml.guess")
    void guess() {}
  }

  private TracedCall begin(String name, Object... arguments) {
    Method method =
        Stream.of(Model.class.getDeclaredMethods())
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow();
    return recorder.meshspan().begin(method, arguments);
  }

  @Test
  void theSpanIsCurrentDuringTheCall() {
    TracedCall call = begin("infer", "digits");
    assertThat(Span.current().getSpanContext().isValid()).isTrue();
    call.end("digits", null);
    assertThat(Span.current().getSpanContext().isValid()).isFalse();
    assertThat(recorder.onlySpan().getAttributes().get(AttributeKey.stringKey("ml.model.name")))
        .isEqualTo("digits");
  }

  @Test
  void anExceptionIsRecorded() {
    begin("infer", "digits").end(null, new IllegalStateException("no weights"));
    assertThat(recorder.onlySpan().getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
  }

  @Test
  void theSpanEndsWithTheStage() {
    CompletableFuture<String> answer = new CompletableFuture<>();
    begin("inferLater", "digits").end(answer, null);
    assertThat(Span.current().getSpanContext().isValid()).isFalse();
    assertThat(recorder.spans()).isEmpty();
    answer.complete("7");
    assertThat(recorder.spans()).hasSize(1);
  }

  @Test
  void anInvalidAnnotationTracesNothing() {
    begin("guess").end(null, null);
    assertThat(recorder.spans()).isEmpty();
  }
}
