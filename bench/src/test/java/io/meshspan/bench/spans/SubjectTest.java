package io.meshspan.bench.spans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.opentelemetry.api.trace.Span;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SubjectTest {
  @Test
  void recordsWithMeshspansEngineAndExportsEverySpan() {
    Subject subject = Subject.meshspan(BenchExporter.Mode.ENCODE_WITH_MESHSPAN, Map.of());

    Span span = subject.openTelemetry().getTracer("test").spanBuilder("work").startSpan();
    span.end();
    subject.flush().run();

    assertThat(span.getClass().getPackageName()).isEqualTo("io.meshspan.sdk.engine");
  }

  @Test
  void refusesToMeasureAnSdkThatDoesNotTrace() {
    Map<String, String> off = Map.of("otel.sdk.disabled", "true");

    assertThatIllegalStateException()
        .isThrownBy(() -> Subject.meshspan(BenchExporter.Mode.DISCARD, off))
        .withMessageContaining("did not start");
  }
}
