package io.meshspan.store;

/** Thrown if a query cannot reach the store. The message gives the cause; a retry may succeed. */
public final class StoreUnavailableException extends RuntimeException {
  public StoreUnavailableException(String message) {
    super(message);
  }
}
