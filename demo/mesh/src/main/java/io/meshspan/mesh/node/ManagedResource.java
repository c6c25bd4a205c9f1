package io.meshspan.mesh.node;

import io.meshspan.api.mapek.ActionOutcome;
import io.meshspan.mesh.autonomic.HealingAction;
import io.meshspan.mesh.autonomic.Reading;
import java.util.List;
import java.util.Optional;

/** A part of the node that the autonomic loop monitors and manages. */
interface ManagedResource {
  List<Reading> read();

  /** Executes an action; empty if it is not for this resource. */
  Optional<ActionOutcome> execute(HealingAction action);

  /** The outcome of an action that may have had nothing to change. */
  static ActionOutcome changed(boolean hasChanged) {
    return hasChanged ? ActionOutcome.SUCCEEDED : ActionOutcome.SKIPPED;
  }
}
