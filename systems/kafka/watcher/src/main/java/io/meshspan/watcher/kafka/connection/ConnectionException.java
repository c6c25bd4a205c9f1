package io.meshspan.watcher.kafka.connection;

/** Says why a cluster was not reached, and what to do. It holds no secret, and so has no cause. */
public final class ConnectionException extends Exception {
  ConnectionException(String message) {
    super(message);
  }
}
