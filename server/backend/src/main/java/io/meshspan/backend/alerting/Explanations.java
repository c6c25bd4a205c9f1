package io.meshspan.backend.alerting;

import io.meshspan.diagnosis.incident.Incident;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What alerts say beyond their findings. Thread-safe. By default, that is nothing. */
public interface Explanations {
  Explanations NONE = new Explanations() {};

  /** Looks up the changes of these incidents. It waits briefly for them. */
  default void prepare(Set<Long> incidents) {}

  /** The first lines of an incident's change report, if they have been prepared. */
  default List<String> changesOf(Incident incident) {
    return List.of();
  }

  /** A language model's root cause, with the model's name. */
  default Optional<String> suggestionFor(Incident incident) {
    return Optional.empty();
  }

  /** Returns the incidents that have a suggestion or late changes since the last call. */
  default Set<Long> takeNews() {
    return Set.of();
  }
}
