package io.meshspan.store;

/** No part of a store has answered a query. The message says why; a later query may succeed. */
public final class StoreUnavailableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StoreUnavailableException(String message) {
    super(message);
  }
}
