package io.meshspan.log.text;

import java.io.IOException;

/**
 * A file's content cannot be read as text. The message names the cause and the remedy, and reads
 * well after the file's name and a colon.
 */
public final class NotTextException extends IOException {
  NotTextException(String message) {
    super(message);
  }
}
