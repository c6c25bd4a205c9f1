package io.meshspan.backend.api.tempo;

import io.meshspan.query.limits.StoreWarnings;
import java.util.Optional;

/** The message of a response with the status PARTIAL. */
final class PartialMessage {
  private PartialMessage() {}

  /** Joins the store's warnings and another reason. Empty for a complete response. */
  static Optional<String> of(Optional<String> reason, StoreWarnings warnings) {
    return Optional.of((warnings.text() + " " + reason.orElse("")).strip())
        .filter(message -> !message.isEmpty());
  }
}
