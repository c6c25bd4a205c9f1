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

  void follow(LongSupplier elapsed, TimeUnit unit) {
    next.set(0);
    simulated = () -> next.accumulateAndGet(START + unit.toNanos(elapsed.getAsLong()), Math::max);
  }

  void reset() {
    simulated = null;
  }

  @Override
  public long now() {
    LongSupplier time = simulated;
    return time == null ? Clock.getDefault().now() : time.getAsLong();
  }

  @Override
  public long nanoTime() {
    LongSupplier time = simulated;
    // The SDK pairs this with now(), so both give the same value before it advances.
    return time == null
        ? Clock.getDefault().nanoTime()
        : Math.max(time.getAsLong(), next.getAndIncrement());
  }
}
