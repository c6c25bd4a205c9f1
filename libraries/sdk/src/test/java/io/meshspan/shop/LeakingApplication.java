package io.meshspan.shop;

import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.sdk.inflight.InFlight;
import io.meshspan.sdk.inflight.Leak;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import java.util.concurrent.TimeUnit;

/**
 * An application in a process of its own that leaks spans and scopes until their locations are
 * known. Prints the open spans and leaks.
 */
public final class LeakingApplication {
  private static final long MOST_NANOS = TimeUnit.MINUTES.toNanos(2);

  private LeakingApplication() {}

  /** The argument is the endpoint. */
  public static void main(String[] arguments) throws InterruptedException {
    try (MeshspanSdk sdk =
        MeshspanSdk.builder().serviceName("shop").endpoint(arguments[0]).start()) {
      Tracer tracer = sdk.openTelemetry().getTracer("shop");
      long end = System.nanoTime() + MOST_NANOS;
      while (!areBothPlacesKnown(sdk.inFlight(0)) && System.nanoTime() - end < 0) {
        order(tracer);
        Thread worker = new Thread(() -> deliver(sdk), "delivery");
        worker.start();
        worker.join();
        System.gc();
        Thread.sleep(20); // the interval between leaks
      }
      System.out.println(sdk.inFlight(0).toJson());
    }
  }

  private static void order(Tracer tracer) {
    tracer.spanBuilder("order").startSpan().setAttribute("items", 3); // never ended
  }

  @SuppressWarnings("MustBeClosedChecker") // the leak under test
  private static void deliver(MeshspanSdk sdk) {
    Span span = sdk.openTelemetry().getTracer("shop").spanBuilder("deliver").startSpan();
    span.makeCurrent();
    span.end();
  }

  private static boolean areBothPlacesKnown(InFlight now) {
    return now.leaks().stream()
            .filter(leak -> !leak.startedAt().isEmpty())
            .map(Leak::kind)
            .distinct()
            .count()
        == Leak.Kind.values().length;
  }
}
