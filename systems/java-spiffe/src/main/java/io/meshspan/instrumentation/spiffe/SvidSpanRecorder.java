package io.meshspan.instrumentation.spiffe;

import io.meshspan.api.core.TypedSpan;
import io.meshspan.api.spiffe.SpiffeSpans;
import io.meshspan.api.spiffe.SvidFetchSpan;
import io.meshspan.api.spiffe.SvidRenewalSpan;
import io.meshspan.api.spiffe.SvidType;
import io.spiffe.exception.X509ContextException;
import io.spiffe.svid.x509svid.X509Svid;
import io.spiffe.workloadapi.Watcher;
import io.spiffe.workloadapi.X509Context;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Records a workload's SVIDs: the first as a fetch, each later one as a renewal. An update with the
 * same SVID, such as for a changed bundle, is not recorded.
 */
final class SvidSpanRecorder {
  private final SpiffeSpans spans;
  private final String nodeId;
  private final SpiffeErrorGuard guard = new SpiffeErrorGuard();

  /** The serial number of the latest SVID, by SPIFFE ID and hint. */
  private final Map<String, BigInteger> latestSerials = new ConcurrentHashMap<>();

  /** The span of a watch that waits for its first SVID; null if none waits. */
  private final AtomicReference<SvidFetchSpan> pendingFetch = new AtomicReference<>();

  SvidSpanRecorder(SpiffeSpans spans, String nodeId) {
    this.spans = spans;
    this.nodeId = nodeId;
  }

  X509Context tracedFetch(Fetch fetch) throws X509ContextException {
    if (latestSerials.isEmpty()) {
      SvidFetchSpan span = spans.svidFetch(nodeId);
      return call(fetch, span, svid -> describe(span, svid));
    }
    SvidRenewalSpan span = spans.svidRenewal(nodeId);
    return call(fetch, span, svid -> describe(span, svid));
  }

  private X509Context call(Fetch fetch, TypedSpan<?> span, Consumer<X509Svid> description)
      throws X509ContextException {
    try (span) {
      X509Context context = observe(fetch, span);
      guard.run(
          () -> {
            update(context.getDefaultSvid());
            description.accept(context.getDefaultSvid());
          });
      return context;
    }
  }

  private X509Context observe(Fetch fetch, TypedSpan<?> span) throws X509ContextException {
    try {
      return fetch.call();
    } catch (Throwable e) {
      guard.run(() -> span.failed(e));
      throw e;
    }
  }

  Watcher<X509Context> tracedWatcher(Watcher<X509Context> watcher) {
    startFetch();
    return new Watcher<>() {
      @Override
      public void onUpdate(X509Context context) {
        updated(context, watcher);
      }

      @Override
      public void onError(Throwable failure) {
        failed(failure);
        watcher.onError(failure);
      }
    };
  }

  private synchronized void startFetch() {
    if (latestSerials.isEmpty() && pendingFetch.get() == null) {
      pendingFetch.set(spans.detached().svidFetch(nodeId));
    }
  }

  /** The watcher is called first, since only it knows which SVID is used. */
  private void updated(X509Context context, Watcher<X509Context> watcher) {
    // Taken first, because the source may be closed as soon as its watcher has an SVID.
    Optional<SvidFetchSpan> fetchSpan = takePendingFetch();
    try {
      watcher.onUpdate(context);
      guard.run(() -> record(fetchSpan, SelectedSvid.of(context, watcher)));
    } catch (Throwable e) {
      recordFailure(fetchSpan, e);
      throw e;
    } finally {
      fetchSpan.ifPresent(SvidFetchSpan::close);
    }
  }

  private void record(Optional<SvidFetchSpan> fetchSpan, X509Svid svid) {
    boolean isNew = update(svid);
    if (fetchSpan.isPresent()) {
      describe(fetchSpan.get(), svid);
    } else if (isNew) {
      describe(spans.root().svidRenewal(nodeId), svid).close();
    }
  }

  /** Stores the serial number; returns whether it is a new one. */
  private boolean update(X509Svid svid) {
    BigInteger serial = svid.getLeaf().getSerialNumber();
    return !serial.equals(latestSerials.put(svid.getSpiffeId() + " " + svid.getHint(), serial));
  }

  /** Records a failed update, or the end of a watch. */
  void failed(Throwable failure) {
    Optional<SvidFetchSpan> fetchSpan = takePendingFetch();
    recordFailure(fetchSpan, failure);
    fetchSpan.ifPresent(SvidFetchSpan::close);
  }

  private void recordFailure(Optional<SvidFetchSpan> fetchSpan, Throwable failure) {
    if (fetchSpan.isPresent()) {
      guard.run(() -> fetchSpan.get().failed(failure));
    } else {
      try (SvidRenewalSpan span = spans.root().svidRenewal(nodeId)) {
        guard.run(() -> span.failed(failure));
      }
    }
  }

  void closed() {
    takePendingFetch().ifPresent(span -> span.failed("closed before the first SVID").close());
  }

  private Optional<SvidFetchSpan> takePendingFetch() {
    return Optional.ofNullable(pendingFetch.getAndSet(null));
  }

  private static SvidFetchSpan describe(SvidFetchSpan span, X509Svid svid) {
    return span.spiffeId(svid.getSpiffeId().toString())
        .trustDomain(svid.getSpiffeId().getTrustDomain().getName())
        .svidType(SvidType.X509)
        .svidTtl(remainingSeconds(svid));
  }

  private static SvidRenewalSpan describe(SvidRenewalSpan span, X509Svid svid) {
    return span.spiffeId(svid.getSpiffeId().toString())
        .svidTtl(remainingSeconds(svid))
        .svidSerial(svid.getLeaf().getSerialNumber().toString(16));
  }

  private static long remainingSeconds(X509Svid svid) {
    Instant end = svid.getLeaf().getNotAfter().toInstant();
    return Math.max(0, Duration.between(Instant.now(), end).toSeconds());
  }

  @FunctionalInterface
  interface Fetch {
    X509Context call() throws X509ContextException;
  }
}
