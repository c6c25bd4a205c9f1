package io.meshspan.store;

import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;

/** Receives calls between services. */
@FunctionalInterface
public interface ServiceCallObserver {
  /**
   * Receives one call: a span of {@code callee} whose parent is in {@code caller}. Both may be the
   * same service. Runs on the querying thread.
   */
  Next accept(String caller, String callee);

  /** Receives the same call several times. */
  default Next accept(String caller, String callee, long calls) {
    for (long i = 0; i < calls; i++) {
      if (accept(caller, callee) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  /** Returns the name by which calls of this resource are grouped; by default its service. */
  default String nameOf(Resource resource) {
    return resource.service();
  }
}
