package io.meshspan.query;

import io.meshspan.query.limits.QueryContext;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.SpanStore;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.Optional;

/** Loads single traces from the store or the archive. A large trace needs a memory permit. */
record TraceLoader(SpanStore store, Optional<TraceArchive> archive, QueryContext context) {
  /** Smaller traces are read without a memory permit. */
  private static final int SMALL_TRACE_SPANS = 2_000;

  boolean read(TraceId id, TraceReader reader) throws IOException {
    context.checkClient();
    if (!context.tryEnter()) {
      // Most traces are small and need not wait for a permit.
      Optional<Trace> small = context.readSmall(() -> find(id).filter(TraceLoader::isSmall));
      if (small.isPresent()) {
        reader.read(small.get());
        return true;
      }
      context.enter();
    }
    return readWithPermit(id, reader);
  }

  /** Reads a trace with a permit, which is released early if the trace is small. */
  private boolean readWithPermit(TraceId id, TraceReader reader) throws IOException {
    boolean hasPermit = true;
    try {
      Optional<Trace> found = find(id);
      if (found.isEmpty()) {
        return false;
      }
      if (isSmall(found.get())) {
        context.leave();
        hasPermit = false;
      }
      reader.read(found.get());
      return true;
    } finally {
      if (hasPermit) {
        context.leave();
      }
    }
  }

  static boolean isSmall(Trace trace) {
    return trace.spans().size() < SMALL_TRACE_SPANS;
  }

  private Optional<Trace> find(TraceId id) {
    return store.trace(id).or(() -> archive.flatMap(each -> each.trace(id)));
  }

  Optional<TraceArchive.Outcome> copyToArchive(TraceId id) {
    context.enter();
    try {
      return archive.flatMap(each -> find(id).map(each::keep));
    } finally {
      context.leave();
    }
  }
}
