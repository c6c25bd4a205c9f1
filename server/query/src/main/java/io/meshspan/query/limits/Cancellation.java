package io.meshspan.query.limits;

/** Tells whether the client still waits for the response. */
public interface Cancellation {
  /**
   * Returns false once the client has disconnected. Called between the steps of a long query, on
   * its thread.
   */
  boolean isActive();

  /** Whether it asks about an incident, and so goes before others that wait. */
  default boolean isUrgent() {
    return false;
  }
}
