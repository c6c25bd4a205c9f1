package io.meshspan.backend.alerting;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * The URL and headers of an alert receiver or a language model. Immutable. Error messages never
 * contain a secret.
 */
public final class AlertTarget {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?i)(https?)://(?:([^/?#]*)@)?((?:[\\w.-]+|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?)(/[^?#]*)?(\\?[^#]*)?(?:#.*)?");
  private static final Pattern HEADER =
      Pattern.compile("([\\w!#$%&'*+.^`|~-]+)[ \\t]*:[ \\t]*([!-~][ -~]*)");
  private static final Set<String> AUTOMATIC_HEADERS =
      Set.of("host", "content-length", "connection", "transfer-encoding");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final String scheme;
  private final String hostAndPort;
  private final String path;
  private final String query;
  private final Map<String, String> headers;

  private AlertTarget(
      String scheme, String hostAndPort, String path, String query, Map<String, String> headers) {
    this.scheme = scheme;
    this.hostAndPort = hostAndPort;
    this.path = path;
    this.query = query;
    this.headers = headers;
  }

  /**
   * Parses a URL. Its user and password become basic authentication.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static AlertTarget of(String url) {
    Matcher parts = ADDRESS.matcher(url.strip());
    if (!parts.matches() || (parts.group(4) != null && Integer.parseInt(parts.group(4)) > 65_535)) {
      throw new IllegalArgumentException(
          "specify an address like https://alerts.example/hook; in a password, write / ? # as %2F %3F %23");
    }
    AlertTarget target =
        new AlertTarget(
            parts.group(1).toLowerCase(Locale.ROOT),
            parts.group(3),
            parts.group(5) == null ? "" : parts.group(5),
            parts.group(6) == null ? "" : parts.group(6),
            Map.of());
    if (target.scheme.equals("https") && target.hostAndPort.contains("_")) {
      throw new IllegalArgumentException(
          "Java cannot check the certificate of a host name with an underscore; use another name of the host, or http://");
    }
    try {
      var unused = target.uri();
    } catch (URISyntaxException e) {
      // Without the cause, which quotes the URL.
      throw new IllegalArgumentException(
          "the address has a character that a URL must not contain; percent-encode it, such as %20 for a space");
    }
    return parts.group(2) == null ? target : target.withHeader(basic(parts.group(2)));
  }

  private static String basic(String userInfo) {
    String literal = userInfo.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
    String credentials = URLDecoder.decode(literal, UTF_8) + (userInfo.contains(":") ? "" : ":");
    return "Authorization: Basic "
        + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
  }

  /**
   * Adds a header.
   *
   * @param line {@code Name: value}
   * @throws IllegalArgumentException with a message for the user
   */
  public AlertTarget withHeader(String line) {
    Matcher header = HEADER.matcher(line.strip());
    if (!header.matches()) {
      throw new IllegalArgumentException(
          "this is not a header; write \"Name: value\" in ASCII, such as \"Authorization: Bearer TOKEN\"");
    }
    String name = header.group(1);
    if (AUTOMATIC_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException("the header " + name + " is set automatically; remove it");
    }
    Map<String, String> more = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    more.putAll(headers);
    if (more.put(name, header.group(2)) != null) {
      throw new IllegalArgumentException(
          "the header "
              + name
              + " is set twice; keep one (a user in the URL sets Authorization too)");
    }
    return new AlertTarget(scheme, hostAndPort, path, query, more);
  }

  /** Whether the path is that of Alertmanager's API, in any version. */
  public boolean isAlertmanagerApi() {
    return path.matches(".*/api/v[12]/alerts/*");
  }

  /** Returns the endpoint of Alertmanager's API v2 at this address. */
  AlertTarget alertmanagerApi() {
    String prefix = path.replaceFirst("(/api/v[12](/alerts)?)?/*$", "");
    return new AlertTarget(scheme, hostAndPort, prefix + "/api/v2/alerts", query, headers);
  }

  private URI uri() throws URISyntaxException {
    return new URI(scheme + "://" + hostAndPort + path + query);
  }

  /** Returns the endpoint of OpenAI's chat completions API below this base URL. */
  public AlertTarget chatCompletionsApi() {
    String base = path.replaceFirst("(/chat/completions)?/*$", "");
    String prefix = base.isEmpty() && !path.contains("chat") ? "/v1" : base;
    return new AlertTarget(scheme, hostAndPort, prefix + "/chat/completions", query, headers);
  }

  /** A status, and the beginning of the body. */
  public record Response(int status, String body) {}

  /** Posts JSON, and returns the status. */
  int post(String json) throws IOException {
    return exchange(json, TIMEOUT, 0).status();
  }

  /**
   * Posts JSON. Follows no redirect, which could leak the headers.
   *
   * @param timeout of the response's beginning, and again of its body
   * @param maxBytes of the body that are read
   */
  public Response exchange(String json, Duration timeout, int maxBytes) throws IOException {
    // Not HttpClient: it rejects host names with underscores, which containers often have.
    HttpURLConnection connection;
    try {
      connection = (HttpURLConnection) URI.create(uri().toASCIIString()).toURL().openConnection();
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the address was checked");
    }
    try {
      byte[] request = json.getBytes(UTF_8);
      connection.setConnectTimeout((int) TIMEOUT.toMillis());
      connection.setReadTimeout((int) timeout.toMillis());
      connection.setInstanceFollowRedirects(false);
      connection.setRequestMethod("POST");
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setRequestProperty("Accept", "*/*");
      connection.setRequestProperty("User-Agent", "Meshspan");
      headers.forEach(connection::setRequestProperty);
      connection.setDoOutput(true);
      if (maxBytes > 0) {
        // Otherwise the JDK repeats the request if the connection breaks, and that is paid for.
        connection.setFixedLengthStreamingMode(request.length);
      }
      try (OutputStream body = connection.getOutputStream()) {
        body.write(request);
      }
      int status = connection.getResponseCode();
      if (maxBytes == 0) {
        return new Response(status, "");
      }
      InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream();
      return new Response(status, in == null ? "" : read(in, timeout, maxBytes));
    } finally {
      connection.disconnect();
    }
  }

  private static String read(InputStream in, Duration timeout, int maxBytes) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] chunk = new byte[8192];
    for (int count; body.size() < maxBytes && (count = in.read(chunk)) >= 0; ) {
      if (System.nanoTime() - deadline > 0) {
        throw new SocketTimeoutException();
      }
      body.write(chunk, 0, count);
    }
    return body.toString(UTF_8);
  }

  /** Host and port only: the path of a webhook is often its secret. */
  @Override
  public String toString() {
    return hostAndPort;
  }

  /** Describes a failure without the exception's message, which may contain the URL. */
  public static String describe(Exception e) {
    if (!(e instanceof IOException)) {
      return "the backend failed with " + e.getClass().getSimpleName();
    }
    if (e instanceof UnknownHostException) {
      return "its host name is unknown";
    }
    if (e instanceof SSLException) {
      return "TLS failed (a private CA needs --outbound-ca-cert)";
    }
    if (e instanceof ConnectException) {
      return "no connection";
    }
    return e instanceof SocketTimeoutException ? "no response in time" : "no valid response";
  }
}
