package io.meshspan.examples;

import io.meshspan.api.CatalogSpan;
import io.meshspan.api.Meshspan;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.concurrent.atomic.AtomicInteger;

/** An application with an old OpenTelemetry on its class path. */
public final class OldestOpenTelemetryApplication {
  private OldestOpenTelemetryApplication() {}

  /** Uses the typed API ({@code api}) or starts the SDK ({@code sdk}). */
  public static void main(String[] arguments) {
    if (arguments[0].equals("sdk")) {
      try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("old").start()) {
        sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
      }
      System.out.println("the application goes on");
      return;
    }
    Counting ended = new Counting();
    OpenTelemetrySdk openTelemetry =
        OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(ended).build())
            .build();
    Meshspan given = Meshspan.of(openTelemetry);
    Meshspan global = Meshspan.global();
    CatalogSpan.all().forEach(span -> span.start(given).close());
    System.out.println("recorded " + ended.spans.getAndSet(0) + " through a given OpenTelemetry");
    CatalogSpan.all().forEach(span -> span.start(global).close()); // no metrics are read yet
    GlobalOpenTelemetry.set(openTelemetry);
    CatalogSpan.all().forEach(span -> span.start(global).close());
    System.out.println("recorded " + ended.spans + " through the global one");
    System.out.println("rejections " + given.rejections());
  }

  private static final class Counting implements SpanProcessor {
    private final AtomicInteger spans = new AtomicInteger();

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {
      // Counts ended spans.
    }

    @Override
    public boolean isStartRequired() {
      return false;
    }

    @Override
    public void onEnd(ReadableSpan span) {
      spans.incrementAndGet();
    }

    @Override
    public boolean isEndRequired() {
      return true;
    }
  }
}
