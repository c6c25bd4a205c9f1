package io.meshspan.store.disk;

import io.meshspan.store.CallObserver;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.CalleeObserver;
import io.meshspan.store.segment.TraceSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the callers of spans whose parent is elsewhere. Queries for the same trace mostly follow
 * each other.
 */
final class CallerLookup {
  private final TraceLocator locator;
  private final CallObserver observer;
  private final BlockCache cache = new BlockCache();
  private Optional<TraceId> last = Optional.empty();
  private final Map<SpanId, Set<String>> callers = new HashMap<>();

  CallerLookup(Snapshot snapshot, CallObserver observer) {
    this.locator = new TraceLocator(snapshot);
    this.observer = observer;
  }

  /** For the spans of a source. */
  CalleeObserver of(TraceSource here) {
    return (trace, parent, callee) -> see(here, trace, parent, callee);
  }

  private Next see(TraceSource here, TraceId trace, SpanId parent, Resource callee) {
    if (!last.equals(Optional.of(trace))) {
      callers.clear();
      for (TraceSource source : locator.sourcesOf(trace, here)) {
        source.resourcesOf(trace, cache, this::add);
      }
      last = Optional.of(trace);
    }
    for (String caller : callers.getOrDefault(parent, Set.of())) {
      if (observer.accept(caller, observer.nameOf(callee)) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  private void add(SpanId span, Resource resource) {
    callers.computeIfAbsent(span, any -> new HashSet<>(2)).add(observer.nameOf(resource));
  }
}
