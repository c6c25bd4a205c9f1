package io.meshspan.backend.receive.ingest;

import java.io.IOException;

/** JSON that cannot be parsed further. The message has the position, the cause and the fix. */
public final class MalformedJsonException extends IOException {
  private static final long serialVersionUID = 1L;

  public MalformedJsonException(JsonInput.Place place, String problem) {
    super(place + ": " + problem);
  }
}
