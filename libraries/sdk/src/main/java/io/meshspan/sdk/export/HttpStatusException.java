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
  private static final long serialVersionUID = 1;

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
    super(("HTTP status " + status + " " + message).strip());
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
    String type = Objects.requireNonNullElse(headers.apply("Content-Type"), "");
    boolean isPage = type.toLowerCase(Locale.ROOT).contains("html");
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
    throw new HttpStatusException(status, message + details, retryDelay);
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
