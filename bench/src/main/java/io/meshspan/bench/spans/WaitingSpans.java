package io.meshspan.bench.spans;

/** Measures the memory of spans that wait in an exporter's queue because no backend responds. */
final class WaitingSpans {
  private static final int MEASURED = 200_000;
  private static final int WARM_UP = MEASURED / 10;

  /** The number of spans that {@link #bytes} creates. */
  static final int COUNT = WARM_UP + MEASURED;

  private WaitingSpans() {}

  /** Returns the bytes of the heap per span. */
  static double bytes(Runnable createSpan) {
    repeat(createSpan, WARM_UP); // now everything exists that is created only once
    long before = Heap.usedBytes();
    repeat(createSpan, MEASURED);
    return (Heap.usedBytes() - before) / (double) MEASURED;
  }

  private static void repeat(Runnable createSpan, int times) {
    for (int i = 0; i < times; i++) {
      createSpan.run();
    }
  }
}
