package io.meshspan.mesh.consensus;

import io.meshspan.api.propagation.TraceContext;

/** Observes the log of a Raft server. Must not throw or block. */
public interface LogObserver {
  /** This thread is about to sync the log to disk, up to this entry. */
  default void beforeSync(long index) {}

  /**
   * An entry was applied.
   *
   * @param request the trace of the client that wrote it; absent if it was not traced
   */
  default void applied(long index, TraceContext request) {}
}
