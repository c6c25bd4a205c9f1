package io.meshspan.backend.alerting;

import java.util.List;
import java.util.Optional;

/** What one receiver has yet to be told, in its format. Thread-safe. */
interface Outbox {
  /** Takes the result of an evaluation. */
  void add(List<Notification> notifications);

  /** The request that is due; it stays due until it is completed. */
  Optional<Request> next();

  /** The number of notifications that wait. */
  int pending();

  /** The number of notifications that were given up because too many waited. */
  long dropped();

  /**
   * A request to the receiver.
   *
   * @param complete to be run when the receiver has taken it, or never will
   */
  record Request(String body, Runnable complete) {}
}
