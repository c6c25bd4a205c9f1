package io.meshspan.mesh.federation;

import io.meshspan.mesh.learning.Vector;
import java.util.Optional;

/**
 * A model that a client has trained. Not validated.
 *
 * @param examples the number of training examples, as the client claims
 */
record ModelUpdate(long round, Vector weights, int examples) {
  /** Why the update cannot be merged into a model with this many weights; empty if it can. */
  Optional<String> rejectReason(int size) {
    if (weights.size() != size) {
      return Optional.of("wrong number of weights");
    }
    if (!GlobalModel.isValid(weights)) {
      return Optional.of("weights out of range");
    }
    return examples < 1 ? Optional.of("no training examples") : Optional.empty();
  }
}
