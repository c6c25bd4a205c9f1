package io.meshspan.bench.spans;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/** Measures the memory of traces that are not complete: five open spans, each below the last. */
final class OpenTraces {
  private static final int SPANS = 5;

  private OpenTraces() {}

  /**
   * Returns the bytes of the heap per trace. Creates ten spans for each trace that it measures.
   *
   * @param startSpan starts a span below the one in the context, and returns a context with it
   */
  static double bytes(int traces, UnaryOperator<Context> startSpan) {
    Context[] open = new Context[traces * SPANS];
    start(open, startSpan);
    end(open); // now everything exists that is created only once
    Arrays.fill(open, null);
    long before = Heap.usedBytes();
    start(open, startSpan);
    double used = Heap.usedBytes() - before;
    end(open);
    return used / traces;
  }

  private static void start(Context[] open, UnaryOperator<Context> startSpan) {
    for (int i = 0; i < open.length; i++) {
      open[i] = startSpan.apply(i % SPANS == 0 ? Context.root() : open[i - 1]);
    }
  }

  private static void end(Context[] open) {
    for (Context context : open) {
      Span.fromContext(context).end();
    }
  }
}
