package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** An exporter that keeps accepted spans and returns the test's results. */
class Receiver implements SpanExporter {
  private final List<String> names = Collections.synchronizedList(new ArrayList<>());
  private volatile Function<Collection<SpanData>, CompletableResultCode> answer =
      spans -> CompletableResultCode.ofSuccess();

  Receiver answering(Supplier<CompletableResultCode> how) {
    return judging(spans -> how.get());
  }

  Receiver judging(Function<Collection<SpanData>, CompletableResultCode> how) {
    answer = how;
    return this;
  }

  Target named(String name) {
    return new Target(name, "", "", this);
  }

  /** The names of accepted spans, in order. */
  List<String> names() {
    synchronized (names) {
      return List.copyOf(names);
    }
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    CompletableResultCode result = answer.apply(spans);
    result.whenComplete(
        () -> {
          if (result.isSuccess()) {
            spans.forEach(span -> names.add(span.getName()));
          }
        });
    return result;
  }

  @Override
  public CompletableResultCode flush() {
    return CompletableResultCode.ofSuccess();
  }

  @Override
  public CompletableResultCode shutdown() {
    return CompletableResultCode.ofSuccess();
  }
}
