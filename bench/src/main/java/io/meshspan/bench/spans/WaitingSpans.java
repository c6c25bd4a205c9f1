package io.meshspan.bench.spans;

/** Measures the memory of spans that wait in an exporter's queue because no backend responds. */
final class WaitingSpans {
  private WaitingSpans() {}

  /** Returns the bytes of the heap per span. Creates a tenth more spans than it measures. */
  static double bytes(int spans, Runnable createSpan) {
    repeat(createSpan, spans / 10); // now everything exists that is created only once
    long before = Heap.usedBytes();
    repeat(createSpan, spans);
    return (Heap.usedBytes() - before) / (double) spans;
  }

  private static void repeat(Runnable createSpan, int times) {
    for (int i = 0; i < times; i++) {
      createSpan.run();
    }
  }
}
