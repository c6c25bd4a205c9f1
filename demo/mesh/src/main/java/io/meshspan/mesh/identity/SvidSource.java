package io.meshspan.mesh.identity;

import io.spiffe.bundle.x509bundle.X509Bundle;
import io.spiffe.exception.BundleNotFoundException;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.spiffeid.TrustDomain;
import io.spiffe.svid.x509svid.X509Svid;
import io.spiffe.workloadapi.Watcher;
import io.spiffe.workloadapi.X509Context;
import io.spiffe.workloadapi.X509Source;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest SVID and trust bundle of a node. An expired SVID stays in use until it is replaced;
 * peers reject it.
 */
final class SvidSource implements X509Source, Watcher<X509Context> {
  private static final Logger LOG = LoggerFactory.getLogger(SvidSource.class);

  private final SpiffeId owner;
  private final CountDownLatch first = new CountDownLatch(1);
  private volatile Optional<X509Context> current = Optional.empty();

  SvidSource(SpiffeId owner) {
    this.owner = owner;
  }

  /** Returns whether an SVID was received within the limit. */
  boolean awaitFirst(Duration limit) {
    try {
      return first.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  boolean isAvailable() {
    return current.isPresent();
  }

  Optional<Instant> expiry() {
    return current.map(context -> context.getDefaultSvid().getLeaf().getNotAfter().toInstant());
  }

  @Override
  public void onUpdate(X509Context update) {
    X509Svid svid = update.getDefaultSvid();
    if (!svid.getSpiffeId().equals(owner)) {
      throw new IllegalArgumentException(
          "the Workload API returned "
              + svid.getSpiffeId()
              + ", not "
              + owner
              + "; check --identity");
    }
    current = Optional.of(update);
    first.countDown();
    LOG.info(
        "SVID {} is valid until {}",
        svid.getLeaf().getSerialNumber().toString(16),
        svid.getLeaf().getNotAfter().toInstant());
  }

  @Override
  public void onError(Throwable failure) {
    LOG.warn("the Workload API failed: {}", failure.toString());
  }

  @Override
  public X509Svid getX509Svid() {
    return context().getDefaultSvid();
  }

  @Override
  public X509Bundle getBundleForTrustDomain(TrustDomain trustDomain)
      throws BundleNotFoundException {
    return context().getX509BundleSet().getBundleForTrustDomain(trustDomain);
  }

  private X509Context context() {
    return current.orElseThrow(() -> new IllegalStateException("no SVID received yet"));
  }

  @Override
  public void close() {
    // the client holds the connection
  }
}
