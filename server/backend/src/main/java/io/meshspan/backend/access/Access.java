package io.meshspan.backend.access;

import static java.util.Objects.requireNonNull;

import io.meshspan.backend.http.BasePath;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.Set;

/**
 * A backend's listen address and authentication. An address other than loopback requires a token,
 * TLS, or an explicit opt-out.
 *
 * @param address on which every port listens
 * @param tokens of which every request must have one
 * @param certificate for TLS on every port
 * @param hostNames in lower case, allowed in the {@code Host} header beside {@code localhost} and
 *     addresses; not checked when there is a token
 * @param unprotected whether other machines may connect without token and TLS
 * @param signOn how people are identified, beside tokens
 * @param basePath of the web UI and its APIs
 */
public record Access(
    InetAddress address,
    Optional<AccessTokens> tokens,
    Optional<CertificateFiles> certificate,
    Set<String> hostNames,
    Unprotected unprotected,
    Optional<SignOn> signOn,
    BasePath basePath) {
  private static final byte[] LOOPBACK = {127, 0, 0, 1};

  /**
   * @throws AccessException when the backend would be open to a network without consent
   */
  public Access {
    requireNonNull(address, "address");
    requireNonNull(tokens, "tokens");
    requireNonNull(certificate, "certificate");
    hostNames = Set.copyOf(hostNames);
    if (signOn.isPresent() && tokens.isEmpty()) {
      throw new AccessException(
          "single sign-on covers only the web UI's port: add --send-token-file FILE, so that the other ports need a token");
    }
    if (!address.isLoopbackAddress()
        && tokens.isEmpty()
        && certificate.isEmpty()
        && unprotected == Unprotected.REFUSED) {
      throw new AccessException(
          "--listen "
              + address.getHostAddress()
              + " opens the backend to others: add --token-file FILE, or --tls-cert FILE and"
              + " --tls-key FILE, or --insecure to let everyone who can connect read and send"
              + " spans");
    }
  }

  /** Access without sign-on, at the root path. */
  public Access(
      InetAddress address,
      Optional<AccessTokens> tokens,
      Optional<CertificateFiles> certificate,
      Set<String> hostNames,
      Unprotected unprotected) {
    this(address, tokens, certificate, hostNames, unprotected, Optional.empty(), BasePath.ROOT);
  }

  /** Consent to listen on a network without protection. */
  public enum Unprotected {
    REFUSED,
    ACCEPTED
  }

  /** Access from this machine only, on 127.0.0.1. */
  public static Access onLoopback() {
    return new Access(
        loopback(), Optional.empty(), Optional.empty(), Set.of(), Unprotected.REFUSED);
  }

  /** 127.0.0.1 with the name localhost. */
  public static InetAddress loopback() {
    try {
      return InetAddress.getByAddress("localhost", LOOPBACK);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("four bytes are an address", e);
    }
  }

  /** Whether there is a token or TLS; UDP, which supports neither, must then stay closed. */
  public boolean isProtected() {
    return tokens.isPresent() || certificate.isPresent();
  }

  /** {@code https} with TLS, else {@code http}. */
  public String scheme() {
    return certificate.isPresent() ? "https" : "http";
  }

  /** The URL of a port, as a client on this machine writes it. */
  public String url(int port) {
    return scheme() + "://" + host() + ":" + port;
  }

  /** The URL of the web UI on a port, without a trailing slash. */
  public String pageUrl(int port) {
    return url(port) + basePath.prefix();
  }

  /** The host of {@link #url}. */
  public String host() {
    if (address.isAnyLocalAddress() || address.equals(loopback())) {
      return "localhost";
    }
    String text = address.getHostAddress();
    return address instanceof Inet6Address ? "[" + text + "]" : text;
  }
}
