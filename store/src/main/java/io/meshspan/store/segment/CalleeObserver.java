package io.meshspan.store.segment;

import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;

/** Receives calls whose caller is not in the same part of the trace. */
@FunctionalInterface
public interface CalleeObserver {
  /** Receives a span of this process; its parent may be in another source or missing. */
  Next see(TraceId trace, SpanId parent, Resource callee);
}
