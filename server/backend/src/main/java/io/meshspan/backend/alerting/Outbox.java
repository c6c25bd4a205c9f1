package io.meshspan.backend.alerting;

import java.util.List;
import java.util.Optional;

/** The queue of notifications for one receiver, in its format. Thread-safe. */
interface Outbox {
  /** Adds the result of an evaluation. */
  void add(List<Notification> notifications);

  /** Returns the request that is due. It stays in the outbox until it is completed. */
  Optional<Request> next();

  /** The number of queued notifications. */
  int pending();

  /** The number of notifications that were evicted because the queue was full. */
  long dropped();

  /**
   * A request to the receiver.
   *
   * @param complete run when the receiver has accepted it, or rejected it permanently
   */
  record Request(String body, Runnable complete) {}
}
