package io.meshspan.sdk.engine;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.List;
import java.util.Optional;

/**
 * Calls the span processors like OpenTelemetry's SDK does: in order, and only those that require a
 * call. An exception affects neither the next processor nor the application.
 */
final class Processors {
  private final SpanProcessor[] atStart;
  private final OnEnding[] onEnding;
  private final SpanProcessor[] atEnd;
  private final PluginFailures failures;

  Processors(List<SpanProcessor> all, PluginFailures failures) {
    this.failures = failures;
    atStart = all.stream().filter(SpanProcessor::isStartRequired).toArray(SpanProcessor[]::new);
    onEnding = all.stream().map(OnEnding::of).flatMap(Optional::stream).toArray(OnEnding[]::new);
    atEnd = all.stream().filter(SpanProcessor::isEndRequired).toArray(SpanProcessor[]::new);
  }

  void started(Context parent, ReadWriteSpan span) {
    for (SpanProcessor processor : atStart) {
      try {
        processor.onStart(parent, span);
      } catch (Throwable e) {
        failures.add(processor, e);
      }
    }
  }

  boolean hasOnEnding() {
    return onEnding.length > 0;
  }

  void ending(ReadWriteSpan span) {
    for (OnEnding processor : onEnding) {
      try {
        processor.call(span);
      } catch (Throwable e) {
        failures.add(processor, e);
      }
    }
  }

  void ended(ReadableSpan span) {
    for (SpanProcessor processor : atEnd) {
      try {
        processor.onEnd(span);
      } catch (Throwable e) {
        failures.add(processor, e);
      }
    }
  }
}
