package io.meshspan.store.disk;

import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Spreads a merge over time. At full speed it takes a core for seconds, and on a small machine the
 * senders' queues overflow meanwhile. Not thread-safe.
 */
final class MergeThrottle {
  static final int SPANS_BETWEEN_PAUSES = 8_192;

  /** The longest pause, as a multiple of the time that the merge worked before it. */
  private static final int MAX_PAUSE_RATIO = 2;

  /** The time of work is wall time, which includes a suspension of the machine. */
  static final long MAX_PAUSE_NANOS = 200_000_000;

  private final DoubleSupplier urgency;
  private final LongSupplier nanoTime;
  private final LongConsumer pause;
  private long resumedAt;
  private long spans;

  /**
   * Creates the throttle of one merge.
   *
   * @param urgency from 0 for the longest pauses, to 1 or more for none
   */
  MergeThrottle(DoubleSupplier urgency) {
    this(urgency, System::nanoTime, LockSupport::parkNanos);
  }

  MergeThrottle(DoubleSupplier urgency, LongSupplier nanoTime, LongConsumer pause) {
    this.urgency = urgency;
    this.nanoTime = nanoTime;
    this.pause = pause;
    this.resumedAt = nanoTime.getAsLong();
  }

  /** Counts merged spans, and blocks if a pause is due. */
  void onMerged(int more) {
    spans += more;
    if (spans >= SPANS_BETWEEN_PAUSES) {
      long longest =
          Math.min(MAX_PAUSE_NANOS, MAX_PAUSE_RATIO * (nanoTime.getAsLong() - resumedAt));
      pause.accept((long) ((double) longest * Math.max(0, 1 - urgency.getAsDouble())));
      spans = 0;
      resumedAt = nanoTime.getAsLong();
    }
  }
}
