package io.meshspan.cli.check;

import static java.util.Objects.requireNonNull;

import io.meshspan.cli.common.TrustedCertificates;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The address under test, and how to connect to it.
 *
 * @param address with a host and the scheme {@code http}, {@code https} or {@code udp}
 * @param trust the certificates to trust; empty for those of the JDK
 * @param timeout limit for each response
 */
public record CheckTarget(
    URI address,
    SpanProtocol protocol,
    Optional<String> token,
    Optional<TrustedCertificates> trust,
    Duration timeout) {
  public CheckTarget {
    requireNonNull(address.getHost(), "host");
    requireNonNull(protocol, "protocol");
    requireNonNull(token, "token");
    requireNonNull(trust, "trust");
  }

  boolean isTls() {
    return "https".equals(address.getScheme());
  }

  /** The host without the brackets of IPv6 addresses. */
  String host() {
    return address.getHost().replaceAll("[\\[\\]]", "");
  }

  int port() {
    if (address.getPort() >= 0) {
      return address.getPort();
    }
    if (protocol == SpanProtocol.JAEGER_UDP) {
      return protocol.port();
    }
    return isTls() ? 443 : 80;
  }

  SSLContext tls() {
    try {
      return trust.isPresent() ? trust.get().context() : SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK has no TLS: " + e.getMessage(), e);
    }
  }

  /** The URL to post spans to. */
  URI url() {
    String path = address.getPath() == null ? "" : address.getPath();
    return address.resolve(path.length() > 1 ? path : protocol.path());
  }

  CheckTarget withProtocol(SpanProtocol other) {
    return new CheckTarget(address.resolve("/"), other, token, trust, timeout);
  }
}
