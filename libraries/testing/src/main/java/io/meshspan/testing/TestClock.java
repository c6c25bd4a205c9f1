package io.meshspan.testing;

import io.opentelemetry.sdk.common.Clock;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The system's clock, or that of a simulation. Thread-safe. */
final class TestClock implements Clock {
  /** From midnight, a time of day reads as the time since the simulation's start. */
  private static final long START =
      TimeUnit.SECONDS.toNanos(Instant.parse("2000-01-01T00:00:00Z").getEpochSecond());

  /** Null for the system's clock. */
  private volatile LongSupplier simulated;

  /** Each reading is later than the last, so that spans of one simulated instant have an order. */
  private final AtomicLong next = new AtomicLong();

  @SuppressWarnings("ThreadLocalUsage") // a test may use several clocks
  private final ThreadLocal<Long> anchor = new ThreadLocal<>();

  private final long epochOffset = Clock.getDefault().now() - System.nanoTime();

  void follow(LongSupplier elapsed, TimeUnit unit) {
    next.set(0);
    simulated = () -> next.accumulateAndGet(START + unit.toNanos(elapsed.getAsLong()), Math::max);
  }

  void reset() {
    simulated = null;
  }

  @Override
  public long now() {
    long time = read();
    anchor.set(time);
    return time;
  }

  /**
   * The SDK pairs {@link #now} with its next call of this. If a pause came between two readings,
   * the times of a whole trace would be off by it, and concurrent calls could seem to have an
   * order.
   */
  @Override
  public long nanoTime() {
    Long paired = anchor.get();
    anchor.set(null);
    return paired == null ? read() : paired;
  }

  private long read() {
    LongSupplier time = simulated;
    return time == null
        ? epochOffset + System.nanoTime()
        : Math.max(time.getAsLong(), next.getAndIncrement());
  }
}
