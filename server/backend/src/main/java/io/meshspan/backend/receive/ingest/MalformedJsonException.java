package io.meshspan.backend.receive.ingest;

import java.io.IOException;

/** JSON cannot be read beyond a place. The message has the place, the cause and the remedy. */
public final class MalformedJsonException extends IOException {
  private static final long serialVersionUID = 1L;

  public MalformedJsonException(JsonInput.Place place, String problem) {
    super(place + ": " + problem);
  }
}
