package io.meshspan.query.limits;

import io.meshspan.store.StoreWarning;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The distinct warnings of the store during one request, in their order. Thread-safe. */
public final class StoreWarnings {
  /** Bounds the warnings, which must fit into the headers of a response. */
  private static final int MAX_OF_A_KIND = 4;

  private final Set<StoreWarning> warnings = new LinkedHashSet<>();

  public synchronized void add(StoreWarning warning) {
    if (warnings.stream().filter(each -> each.kind() == warning.kind()).count() < MAX_OF_A_KIND) {
      warnings.add(warning);
    }
  }

  public synchronized List<StoreWarning> list() {
    return List.copyOf(warnings);
  }

  /** Whether spans may be missing from the result. */
  public boolean isPartial() {
    return list().stream().anyMatch(each -> each.kind() == StoreWarning.Kind.PARTIAL);
  }

  /** All messages in one line; empty if there are none. */
  public String text() {
    return list().stream().map(StoreWarning::message).collect(Collectors.joining(" "));
  }
}
