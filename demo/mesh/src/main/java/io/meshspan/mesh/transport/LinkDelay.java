package io.meshspan.mesh.transport;

import java.time.Duration;

/** The emulated one-way delay of a link. */
@FunctionalInterface
public interface LinkDelay {
  /** The delay at a time in epoch milliseconds; the same at both ends. */
  Duration at(long epochMillis);

  /** A constant delay. */
  static LinkDelay steady(Duration delay) {
    return epochMillis -> delay;
  }
}
