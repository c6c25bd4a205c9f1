package io.meshspan.store;

import io.meshspan.store.TraceVisitor.Next;

/** Receives counts of spans by their start, on the thread that queries the store. */
public interface StartObserver {
  /** Receives some spans of one step, with their first and last start in nanoseconds since 1970. */
  Next accept(long spans, long firstStart, long lastStart);

  /** Called regularly while no span matches; can stop the scan. */
  default Next onIdle() {
    return Next.CONTINUE;
  }
}
