package io.meshspan.sdk.pause;

import java.util.Map;
import java.util.Optional;

/** The JVM's stop-the-world collections. Only one thread may use an instance. */
interface GcActivity extends AutoCloseable {
  /** Starts to observe the collectors. In a runtime without management nothing is known. */
  static GcActivity open() {
    try {
      return GcBeans.open();
    } catch (LinkageError | RuntimeException e) {
      return Map::of;
    }
  }

  /** The nanoseconds for which each collector has stopped the process since the last call. */
  Map<String, Long> takeTimes();

  /** Whether {@link #takeTimes} has any time to return. Much cheaper than that. */
  default boolean hasTimes() {
    return false;
  }

  /** Why the collector ran during a pause; empty if the JVM has not told, or not yet. */
  default Optional<String> cause(String collector, Pause pause) {
    return Optional.empty();
  }

  @Override
  default void close() {}
}
