package io.meshspan.store.disk;

import java.io.IOException;

/** Another store has the directory open. */
public final class StoreInUseException extends IOException {
  StoreInUseException(String message) {
    super(message);
  }
}
