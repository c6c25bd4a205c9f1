package io.meshspan.query.nodes;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.model.Resource;
import java.util.IdentityHashMap;
import java.util.function.Predicate;

/** Conditions on resources that are too expensive to evaluate for each span. */
public final class ResourcePredicates {
  private static final int MAX_RESOURCES = 50_000;

  private ResourcePredicates() {}

  /** Evaluates the condition once for each resource. Use the result for one query. */
  public static SpanPredicate cached(Predicate<Resource> condition) {
    IdentityHashMap<Resource, Boolean> results = new IdentityHashMap<>();
    return new SpanPredicate.OnResource(
        resource -> {
          synchronized (results) {
            if (results.size() >= MAX_RESOURCES) {
              results.clear();
            }
            return results.computeIfAbsent(resource, condition::test);
          }
        });
  }
}
