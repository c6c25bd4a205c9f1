package io.meshspan.backend.alerting;

/**
 * The state of an incident after an evaluation.
 *
 * @param truncated how many of its open findings have no alert in the group, which is full
 */
record Notification(Event event, AlertGroup group, long truncated) {
  Notification(Event event, AlertGroup group) {
    this(event, group, 0);
  }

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
