package io.meshspan.testing;

import io.meshspan.diagram.Violation;
import java.util.Optional;

/** Why an assertion has failed. */
record Failure(String message, Optional<Violation> violation) {
  Failure(String message) {
    this(message, Optional.empty());
  }
}
