package io.meshspan.backend.receive.ingest;

import java.io.IOException;

/** JSON that cannot be parsed further. The message has the position, the cause and the fix. */
public final class MalformedJsonException extends IOException {
  public MalformedJsonException(JsonInput.Place place, String problem) {
    super(place + ": " + problem);
  }
}
