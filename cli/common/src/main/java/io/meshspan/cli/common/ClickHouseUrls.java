package io.meshspan.cli.common;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Parses {@code clickhouse=URL,URL}. Messages never repeat a URL, which may have a password. */
final class ClickHouseUrls {
  private static final String PREFIX = "clickhouse=";
  private static final String EXAMPLE = "http://ch-1:8123";
  private static final int MAX_PORT = 65_535;

  private static final Set<Integer> NATIVE_PORTS = Set.of(9000, 9440);

  private ClickHouseUrls() {}

  /** Throws {@link IllegalArgumentException} with a message that says what to do. */
  static List<URI> parse(String text) {
    if (!text.startsWith(PREFIX)) {
      throw new IllegalArgumentException(
          "must be clickhouse= and the URLs of its servers, such as "
              + PREFIX
              + EXAMPLE
              + ",http://ch-2:8123; for the embedded store, use --data DIR instead");
    }
    // Before the list is split, since a password may contain a comma.
    if (text.contains("@")) {
      throw new IllegalArgumentException(
          "a URL must not contain a user or password: use --store-user and --store-password-file");
    }
    List<URI> urls = new ArrayList<>();
    for (String each : text.substring(PREFIX.length()).split(",", -1)) {
      String place = "URL " + (urls.size() + 1);
      URI url = url(each.strip(), place);
      if (urls.contains(url)) {
        throw new IllegalArgumentException(place + " repeats " + url + ": name each server once");
      }
      urls.add(url);
    }
    return urls;
  }

  private static URI url(String text, String place) {
    if (text.isEmpty()) {
      throw new IllegalArgumentException(
          place + " is empty: separate URLs such as " + EXAMPLE + " by commas, without spaces");
    }
    URI url = server(text, place);
    if (url.getRawPath().length() > 1
        || url.getRawQuery() != null
        || url.getRawFragment() != null) {
      throw new IllegalArgumentException(
          place
              + " must end after its port: use --store-database, --store-user and --store-password-file for the rest");
    }
    if (NATIVE_PORTS.contains(url.getPort())) {
      throw new IllegalArgumentException(
          place
              + " has port "
              + url.getPort()
              + " of ClickHouse's native protocol: use its HTTP interface, usually at port 8123, or 8443 with https://");
    }
    return URI.create((url.getScheme() + "://" + url.getRawAuthority()).toLowerCase(Locale.ROOT));
  }

  private static URI server(String text, String place) {
    if (!text.matches("(?is)https?://.*")) {
      throw new IllegalArgumentException(
          place + " must begin with http:// or https://, as " + EXAMPLE + " does");
    }
    String invalid =
        place
            + " has no valid host and port, as "
            + EXAMPLE
            + " has; a host name cannot contain an underscore";
    URI url;
    try {
      url = new URI(text);
    } catch (URISyntaxException quotesTheUrl) {
      throw new IllegalArgumentException(invalid);
    }
    if (url.getHost() == null || url.getPort() == 0 || url.getPort() > MAX_PORT) {
      throw new IllegalArgumentException(invalid);
    }
    return url;
  }
}
