package io.meshspan.query.limits;

/** Thrown if a query times out while it waits for a memory permit. */
public final class MemoryLimitException extends RuntimeException {
  MemoryLimitException(int permits) {
    super(
        "the backend has memory for only "
            + permits
            + " large responses at a time: try again later, or give it a larger heap");
  }
}
