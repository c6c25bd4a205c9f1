package io.meshspan.store.segment;

import java.io.IOException;

/** A file is not a valid segment; the message says why. */
public final class DamagedSegmentException extends IOException {
  DamagedSegmentException(String message) {
    super(message);
  }

  DamagedSegmentException(String message, Throwable cause) {
    super(message, cause);
  }
}
