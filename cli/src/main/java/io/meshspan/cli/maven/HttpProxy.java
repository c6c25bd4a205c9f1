package io.meshspan.cli.maven;

import io.meshspan.cli.command.UserErrorException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An HTTP proxy for downloads. */
record HttpProxy(String host, int port, Optional<Credentials> credentials) {
  /** Reads {@code https_proxy} or {@code http_proxy}, and {@code no_proxy}, in either case. */
  static Optional<HttpProxy> fromEnvironment(URI target, Map<String, String> environment) {
    String name = target.getScheme() + "_proxy";
    boolean isExempt =
        Stream.of(variable("no_proxy", environment).orElse("").split(","))
            .map(entry -> entry.strip().replaceFirst("^\\*?\\.", ""))
            .anyMatch(entry -> entry.equals("*") || ("." + target.getHost()).endsWith("." + entry));
    return isExempt ? Optional.empty() : variable(name, environment).map(url -> parse(name, url));
  }

  private static Optional<String> variable(String name, Map<String, String> environment) {
    return Stream.of(name, name.toUpperCase(Locale.ROOT))
        .map(each -> environment.getOrDefault(each, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  private static HttpProxy parse(String name, String text) {
    // Does not quote the value, which may contain a password.
    String invalid = name + ": must be a URL like http://proxy.example:3128";
    try {
      URI url = new URI(text.contains("://") ? text : "http://" + text);
      if (url.getHost() == null || !url.getScheme().equals("http") || url.getPort() > 65_535) {
        throw new UserErrorException(invalid);
      }
      int port = url.getPort() < 0 ? 80 : url.getPort();
      return new HttpProxy(url.getHost(), port, Credentials.in(url));
    } catch (URISyntaxException e) {
      throw new UserErrorException(invalid, e);
    }
  }
}
