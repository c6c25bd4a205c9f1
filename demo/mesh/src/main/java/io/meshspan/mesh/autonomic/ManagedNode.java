package io.meshspan.mesh.autonomic;

import io.meshspan.api.mapek.ActionOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The managed node: its sensors, its effectors, and storage for insights. */
public interface ManagedNode {
  List<Reading> read();

  /** Executes an action; {@code SKIPPED} if it was not necessary. */
  ActionOutcome execute(HealingAction action);

  /**
   * Stores an insight where all nodes can read it.
   *
   * @return completes when it is stored
   */
  CompletableFuture<Long> storeInsight(String key, String value);
}
