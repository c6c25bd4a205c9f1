package io.meshspan.store;

import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;

/** Receives calls between services. */
@FunctionalInterface
public interface ServiceCallObserver {
  /**
   * Receives a call: a span of the callee has a parent in the caller, which may be the same
   * service. Called on the thread that queries the store.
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

  /** The name of a process as caller or callee. */
  default String nameOf(Resource resource) {
    return resource.service();
  }
}
