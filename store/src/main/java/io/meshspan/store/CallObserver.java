package io.meshspan.store;

import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;

/** Receives calls between services. */
@FunctionalInterface
public interface CallObserver {
  /**
   * Receives a call: a span of the callee has a parent in the caller, which may be the same
   * service. Called on the thread that queries the store.
   */
  Next accept(String caller, String callee);

  /** The name of a process as caller or callee. */
  default String nameOf(Resource resource) {
    return resource.service();
  }
}
