package io.meshspan.api.core;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Remembers which exceptions a trace has recorded, so that an exception that passes through nested
 * spans is recorded only once, where it occurred. Bounded, with weak references: an eviction only
 * causes a duplicate. Thread-safe and lock-free.
 */
final class RecordedFailures {
  private static final int SLOTS = 64;

  private final AtomicReferenceArray<Recorded> slots = new AtomicReferenceArray<>(SLOTS);

  /** Whether the trace has not recorded this exception yet; marks it as recorded. */
  boolean isNew(Throwable failure, String traceId) {
    int slot = System.identityHashCode(failure) & (SLOTS - 1);
    Recorded known = slots.get(slot);
    if (known != null && known.failure().refersTo(failure) && known.traceId().equals(traceId)) {
      return false;
    }
    slots.set(slot, new Recorded(new WeakReference<>(failure), traceId));
    return true;
  }

  private record Recorded(WeakReference<Throwable> failure, String traceId) {}
}
