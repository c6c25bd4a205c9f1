package io.meshspan.api.core;

import io.opentelemetry.context.ContextStorage;

/**
 * A context storage that only observes another one. Typed spans bypass it, since they close their
 * scopes themselves.
 */
public interface WatchedContexts extends ContextStorage {
  /** The observed storage; always the same. */
  ContextStorage beneath();
}
