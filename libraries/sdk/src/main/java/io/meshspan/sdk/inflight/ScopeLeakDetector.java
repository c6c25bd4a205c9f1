package io.meshspan.sdk.inflight;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.ReadableSpan;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Detects scopes that are garbage-collected without being closed: only the caller references a
 * scope. Watches the first few of each second. Thread-safe.
 */
final class ScopeLeakDetector {
  private static final int MAX_PER_SECOND = 100;
  private static final int MAX_OPEN = 1_000;

  private final StartLocations locations;
  private final LeakReport leaks;
  private final AtomicInteger budget = new AtomicInteger(MAX_PER_SECOND);
  private final Set<LeakCandidate<Scope>> open = ConcurrentHashMap.newKeySet();
  private final ReferenceQueue<Scope> collected = new ReferenceQueue<>();

  ScopeLeakDetector(StartLocations locations, LeakReport leaks) {
    this.locations = locations;
    this.leaks = leaks;
  }

  boolean hasBudget() {
    return budget.getPlain() > 0;
  }

  /** Wraps a scope to watch it, or returns it as it is. */
  Scope watch(Scope scope, Context attached) {
    if (scope == Scope.noop()
        || !(Span.fromContextOrNull(attached) instanceof ReadableSpan span)
        || open.size() >= MAX_OPEN
        || budget.decrementAndGet() < 0) {
      return scope;
    }
    String name = span.getName();
    String thread = Thread.currentThread().getName();
    WatchedScope watched = new WatchedScope(scope);
    watched.candidate =
        new LeakCandidate<>(watched, 0, name, thread, locations.capture(name), collected);
    open.add(watched.candidate);
    return watched;
  }

  /** Reports new leaks and renews the budget. Called once per second. */
  void sweep() {
    for (Reference<?> next = collected.poll(); next != null; next = collected.poll()) {
      if (next instanceof LeakCandidate<?> leak && open.remove(leak)) {
        leaks.add(Leak.Kind.SCOPE_NEVER_CLOSED, leak);
      }
    }
    budget.set(MAX_PER_SECOND);
  }

  private final class WatchedScope implements Scope {
    private final Scope scope;
    private LeakCandidate<Scope> candidate;

    WatchedScope(Scope scope) {
      this.scope = scope;
    }

    @Override
    public void close() {
      open.remove(candidate);
      scope.close();
    }
  }
}
