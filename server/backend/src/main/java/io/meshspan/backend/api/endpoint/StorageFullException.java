package io.meshspan.backend.api.endpoint;

/** There is no room to store what was sent: status 507 with this message. */
public final class StorageFullException extends RuntimeException {
  public StorageFullException(String message) {
    super(message);
  }
}
