package io.meshspan.demo.load.mesh;

import io.opentelemetry.sdk.common.Clock;

/** The simulated time. It can be set back, for work that runs in parallel. Not thread-safe. */
final class SimulatedClock implements Clock {
  private long epochNanos;

  void set(long newEpochNanos) {
    epochNanos = newEpochNanos;
  }

  void advance(long nanos) {
    epochNanos += nanos;
  }

  @Override
  public long now() {
    return epochNanos;
  }

  @Override
  public long nanoTime() {
    return epochNanos;
  }
}
