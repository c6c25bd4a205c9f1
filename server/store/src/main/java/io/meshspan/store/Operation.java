package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.SpanKind;

/** The name and kind of a service's spans. */
public record Operation(String name, SpanKind kind) {
  public Operation {
    requireNonNull(name, "name");
    requireNonNull(kind, "kind");
  }
}
