package io.meshspan.log.fuzz;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;

/** Measures how a parser's processor time and allocation grow with its input. */
final class Growth {
  private static final int[] SCALES = {1, 10, 100};
  private static final int ROUNDS = 4;
  private static final long MIN_NANOS = 30_000_000;

  private Growth() {}

  /** Columns: bytes at the usual size; ratios of time, then of allocation; the outcome at 100. */
  static String of(Oracle oracle, IntFunction<byte[]> shape) {
    List<byte[]> inputs = Arrays.stream(SCALES).mapToObj(shape).toList();
    double[] nanos = new double[SCALES.length];
    double[] bytes = new double[SCALES.length];
    Arrays.fill(nanos, Double.MAX_VALUE);
    boolean isAccepted = false;
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = 0; i < SCALES.length; i++) {
        long allocated = Oracle.THREADS.getCurrentThreadAllocatedBytes();
        long start = Oracle.THREADS.getCurrentThreadCpuTime();
        long elapsed = 0;
        double calls = 0;
        while (elapsed < MIN_NANOS) {
          for (int left = 100 / SCALES[i]; left > 0; left--, calls++) {
            isAccepted = oracle.accepts(inputs.get(i));
          }
          elapsed = Oracle.THREADS.getCurrentThreadCpuTime() - start;
        }
        nanos[i] = Math.min(nanos[i], elapsed / calls);
        bytes[i] = (Oracle.THREADS.getCurrentThreadAllocatedBytes() - allocated) / calls;
      }
    }
    return String.format(
        Locale.ROOT,
        "%7d %9.1f %9.0f %9.1f %9.0f  %s",
        inputs.get(0).length,
        nanos[1] / nanos[0],
        nanos[2] / nanos[0],
        bytes[1] / bytes[0],
        bytes[2] / bytes[0],
        isAccepted ? "accepted" : "rejected");
  }
}
