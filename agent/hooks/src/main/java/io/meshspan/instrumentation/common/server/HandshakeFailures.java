package io.meshspan.instrumentation.common.server;

import io.meshspan.api.mesh.HandshakeProblem;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Reports {@code mesh.handshake_failure} for this node's connections to its peers, at most every
 * two seconds for each. An exception's message is never recorded. Thread-safe.
 */
public final class HandshakeFailures {
  private static final Pattern OTHER_HOST =
      Pattern.compile("No (subject alternative|name matching)");

  /** The alerts of TLS with which a peer rejects this node's certificate. */
  private static final Pattern ALERT =
      Pattern.compile("Received fatal alert: (\\w*certificate|unknown_ca)");

  private final String ownId;
  private final Map<String, Rejection> latest = new ConcurrentHashMap<>();
  private final Interval interval = new Interval(2 * SpanReporter.SECOND);

  /** {@code isOwn} if the peer has rejected this node, and not this node the peer. */
  private record Rejection(boolean isOwn, HandshakeProblem problem) {}

  public HandshakeFailures(SpanReporter reporter) {
    ownId = reporter.identity().nodeId();
    reporter.everyRound(this::report);
  }

  /** A failure that is not caused by TLS counts as a rejected login. */
  public void failed(String peerId, Throwable failure) {
    if (!peerId.equals(ownId)) { // a node may connect to itself
      latest.put(peerId, rejectionIn(failure));
    }
  }

  private void report(NodeSpans spans) {
    if (latest.isEmpty() || !interval.isDue(spans.now())) {
      return;
    }
    for (String peerId : List.copyOf(latest.keySet())) {
      Rejection rejection = latest.remove(peerId);
      String peer = spans.identity().nameOf(peerId);
      String rejected = rejection.isOwn() ? spans.identity().name() : peer;
      spans.end(
          spans.mesh(spans.now()).handshakeFailure(peer, rejected, rejection.problem()),
          spans.now());
    }
  }

  private static Rejection rejectionIn(Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(10).toList();
    if (has(causes, CertificateExpiredException.class)) {
      return new Rejection(false, HandshakeProblem.EXPIRED);
    }
    if (has(causes, CertificateNotYetValidException.class)) {
      return new Rejection(false, HandshakeProblem.NOT_YET_VALID);
    }
    if (has(causes, CertificateException.class)) {
      return new Rejection(
          false,
          says(causes, OTHER_HOST) ? HandshakeProblem.HOST_NAME : HandshakeProblem.UNTRUSTED);
    }
    if (says(causes, ALERT)) {
      return new Rejection(true, HandshakeProblem.CERTIFICATE);
    }
    return has(causes, SSLException.class)
        ? new Rejection(false, HandshakeProblem.TLS)
        : new Rejection(true, HandshakeProblem.LOGIN);
  }

  private static boolean has(List<Throwable> causes, Class<?> type) {
    return causes.stream().anyMatch(type::isInstance);
  }

  private static boolean says(List<Throwable> causes, Pattern text) {
    return causes.stream().anyMatch(each -> text.matcher(String.valueOf(each.getMessage())).find());
  }
}
