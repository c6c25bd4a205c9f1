package io.meshspan.agent.evidence.hook;

/** A profile's path does not fit the classes. The message is for the profile's author. */
final class PathException extends RuntimeException {
  PathException(String message) {
    super(message, null, false, false);
  }
}
