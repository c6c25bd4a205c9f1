package io.meshspan.query.calls;

import io.meshspan.store.model.SpanKind;
import java.util.Set;

/** Selects the spans that count as calls. */
public record CallFilter(Set<String> services, Set<SpanKind> kinds, Grouping grouping) {
  public CallFilter {
    services = Set.copyOf(services);
    kinds = Set.copyOf(kinds);
  }

  /** What each series contains. */
  public enum Grouping {
    SERVICE,
    OPERATION
  }
}
