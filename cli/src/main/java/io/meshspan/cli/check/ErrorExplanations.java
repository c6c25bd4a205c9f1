package io.meshspan.cli.check;

import java.util.Optional;

/** Failures that several steps can report. */
final class ErrorExplanations {
  private static final int MAX_LENGTH = 200;

  private ErrorExplanations() {}

  static FailedStepException token(CheckTarget target) {
    return new FailedStepException(
        "token",
        target.token().isPresent()
            ? "the backend rejects the token: check the file in --token-file"
            : "the backend requires a token: specify its file with --token-file FILE");
  }

  /** A port for queries also denies a sending token, so the port may be the mistake. */
  static FailedStepException denied(CheckTarget target, String reason) {
    return new FailedStepException(
        "token",
        "port %d denies the request (\"%s\"): check --token-file, and that the port is for %s"
            .formatted(target.port(), firstLine(reason).orElse("forbidden"), target.protocol()));
  }

  static FailedStepException otherProtocol(CheckTarget target, SpanProtocol actual) {
    return new FailedStepException(
        "protocol",
        "port %d speaks %s, not %s: use the right port, usually %d, or --protocol %s"
            .formatted(
                target.port(),
                actual,
                target.protocol(),
                target.protocol().port(),
                actual.option()));
  }

  static FailedStepException status(CheckTarget target, int status, String body) {
    return new FailedStepException(
        "protocol",
        "%s does not accept %s (status %d%s): check port and path"
            .formatted(
                target.url(),
                target.protocol(),
                status,
                firstLine(body).map(text -> ", \"" + text + "\"").orElse("")));
  }

  /** The first line of a response, unless it is empty or HTML. */
  static Optional<String> firstLine(String body) {
    return body.lines()
        .map(String::strip)
        .findFirst()
        .filter(text -> !text.isEmpty() && !text.startsWith("<"))
        .map(text -> text.replaceAll("\\p{Cntrl}", "?"))
        .map(text -> text.substring(0, Math.min(text.length(), MAX_LENGTH)));
  }
}
