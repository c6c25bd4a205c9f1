package io.meshspan.sdk.export;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The backend or an intermediary responded with an error status. */
public final class HttpStatusException extends IOException {
  private final int status;
  private final Duration retryDelay;

  /** Creates an exception for a status from 100 to 599. */
  public HttpStatusException(int status) {
    this(status, "");
  }

  HttpStatusException(int status, String message) {
    this(status, message, Duration.ZERO);
  }

  private HttpStatusException(int status, String message, Duration retryDelay) {
    super(ReceiverText.printable("HTTP status " + status + " " + message));
    this.status = status;
    this.retryDelay = retryDelay;
  }

  /**
   * Throws unless the status is 200 to 299. A web page is an error with any status: it comes from a
   * login page or another server, not from a backend.
   *
   * @param url the request's URL
   * @param message the status message; empty over HTTP/2
   * @param headers returns a response header by name, or null
   * @throws HttpStatusException with the target of a redirect, a path that was not found, and the
   *     requested retry delay
   */
  public static void throwUnlessOk(
      URI url, int status, String message, UnaryOperator<String> headers)
      throws HttpStatusException {
    throwUnlessOk(url, status, message, headers, maxBytes -> new byte[0]);
  }

  /** Also reads the receiver's reason from the body of an error. */
  static void throwUnlessOk(
      URI url, int status, String message, UnaryOperator<String> headers, ReceiverText.Body body)
      throws HttpStatusException {
    String type =
        Objects.requireNonNullElse(headers.apply("Content-Type"), "").toLowerCase(Locale.ROOT);
    boolean isPage = type.contains("html");
    if (status / 100 == 2 && !isPage) {
      return;
    }
    String details =
        switch (status) {
          case 301, 302, 303, 307, 308 -> " (a redirect to " + target(url, headers) + ")";
          case 404, 405 -> " (URL: " + withoutSecrets(url) + ")";
          default -> isPage && status < 300 ? " (a web page)" : "";
        };
    Duration retryDelay =
        RetryAfter.delay(headers.apply("Retry-After"), headers.apply("Date"), Instant.now());
    // A refusal of credentials may quote them.
    boolean hasReason = status >= 400 && status != 401 && status != 407;
    String reason = hasReason ? ReceiverText.reason(type, body).strip() : "";
    String summary = (message + details).strip();
    throw new HttpStatusException(
        status,
        reason.isEmpty() || summary.isEmpty() ? summary + reason : summary + ": " + reason,
        retryDelay);
  }

  private static String target(URI url, UnaryOperator<String> headers) {
    String location = headers.apply("Location");
    try {
      return location == null ? "nowhere" : withoutSecrets(url.resolve(location));
    } catch (IllegalArgumentException e) {
      return "an invalid URL";
    }
  }

  /** Removes credentials and the query, which may contain a token. */
  private static String withoutSecrets(URI address) {
    return address.toString().replaceFirst("[?#].*", "").replaceFirst("//[^/@]*@", "//");
  }

  int status() {
    return status;
  }

  /** The delay requested by the backend; zero if none. */
  Duration retryDelay() {
    return retryDelay;
  }
}
