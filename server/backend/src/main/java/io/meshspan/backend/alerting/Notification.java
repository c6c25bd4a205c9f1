package io.meshspan.backend.alerting;

/** The state of an incident after an evaluation. */
record Notification(Event event, AlertGroup group) {
  /** What has happened to the incident. */
  enum Event {
    BEGAN,
    /** Its kind or confidence has changed, it has more evidence, or its data stops or returns. */
    CHANGED,
    CONTINUES,
    ENDED,
    SILENCED,
    /** Late spans have disproved it. */
    WITHDRAWN,
    /** It has turned out to be the consequence of another incident. */
    MERGED;

    boolean isFiring() {
      return this == BEGAN || this == CHANGED || this == CONTINUES;
    }
  }
}
