package io.meshspan.store.memory;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * The heap usage of resources and scopes, each counted once for all spans that share it. Not
 * thread-safe.
 */
final class SharedHeapUsage {
  private final IdentityHashMap<Object, Integer> referenceCounts = new IdentityHashMap<>();

  /** Returns the bytes that this span adds; 0 if its resource and scope are already counted. */
  long add(Span span) {
    return add(span.resource(), span.resource().attributes())
        + add(span.scope(), span.scope().attributes());
  }

  /** Returns the bytes that removing this span frees. */
  long remove(Span span) {
    return remove(span.resource(), span.resource().attributes())
        + remove(span.scope(), span.scope().attributes());
  }

  private long add(Object shared, List<Attribute> attributes) {
    return referenceCounts.merge(shared, 1, Integer::sum) == 1 ? SpanHeapUsage.of(attributes) : 0;
  }

  private long remove(Object shared, List<Attribute> attributes) {
    boolean isLast =
        referenceCounts.computeIfPresent(shared, (any, n) -> n == 1 ? null : n - 1) == null;
    return isLast ? SpanHeapUsage.of(attributes) : 0;
  }
}
