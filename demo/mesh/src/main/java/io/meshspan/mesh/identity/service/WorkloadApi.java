package io.meshspan.mesh.identity.service;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.meshspan.mesh.identity.service.CertificateAuthority.Validity;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.workloadapi.grpc.SpiffeWorkloadAPIGrpc.SpiffeWorkloadAPIImplBase;
import io.spiffe.workloadapi.grpc.Workload.X509BundlesRequest;
import io.spiffe.workloadapi.grpc.Workload.X509BundlesResponse;
import io.spiffe.workloadapi.grpc.Workload.X509SVID;
import io.spiffe.workloadapi.grpc.Workload.X509SVIDRequest;
import io.spiffe.workloadapi.grpc.Workload.X509SVIDResponse;
import java.io.IOException;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Workload API of one node. Each stream starts with a new SVID and receives another when half
 * of its lifetime has passed. JWT-SVIDs are not supported (UNIMPLEMENTED).
 */
final class WorkloadApi extends SpiffeWorkloadAPIImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(WorkloadApi.class);

  private final SpiffeId workload;
  private final CertificateAuthority authority;
  private final Duration lifetime;
  private final ScheduledExecutorService thread;
  // Both are accessed only on the thread.
  private final Set<IdentityFaultCommand.Flaw> flaws =
      EnumSet.noneOf(IdentityFaultCommand.Flaw.class);
  private final Set<ServerCallStreamObserver<X509SVIDResponse>> streams = new HashSet<>();

  /**
   * @param lifetime lifetime of each SVID
   * @param thread single thread that issues and sends SVIDs
   */
  WorkloadApi(
      SpiffeId workload,
      CertificateAuthority authority,
      Duration lifetime,
      ScheduledExecutorService thread) {
    this.workload = workload;
    this.authority = authority;
    this.lifetime = lifetime;
    this.thread = thread;
  }

  @Override
  public void fetchX509SVID(X509SVIDRequest request, StreamObserver<X509SVIDResponse> responses) {
    ServerCallStreamObserver<X509SVIDResponse> stream =
        (ServerCallStreamObserver<X509SVIDResponse>) responses;
    stream.setOnCancelHandler(
        () -> {}); // without a handler, sending to a cancelled stream would throw
    thread.execute(
        () -> {
          streams.add(stream);
          sendNext(stream);
        });
  }

  /** Applies a fault, and immediately sends new SVIDs to open streams. */
  void apply(IdentityFaultCommand command) {
    LOG.info("fault command for {}: {}", workload, command);
    thread.execute(
        () -> {
          if (command.begins()) {
            flaws.add(command.flaw());
          } else {
            flaws.remove(command.flaw());
          }
          List.copyOf(streams).forEach(this::send);
        });
  }

  private void sendNext(ServerCallStreamObserver<X509SVIDResponse> stream) {
    send(stream);
    if (!streams.contains(stream)) {
      return;
    }
    try {
      var unused =
          thread.schedule(() -> sendNext(stream), lifetime.toMillis() / 2, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the service is closing");
    }
  }

  private void send(ServerCallStreamObserver<X509SVIDResponse> stream) {
    if (stream.isCancelled()) {
      streams.remove(stream);
      return;
    }
    try {
      stream.onNext(response(issue()));
    } catch (IOException | CertificateEncodingException e) {
      LOG.error("cannot issue an SVID for {}", workload, e);
      streams.remove(stream);
      stream.onError(Status.INTERNAL.withDescription(e.getMessage()).asRuntimeException());
    }
  }

  private IssuedSvid issue() throws IOException {
    Instant now = Instant.now();
    CertificateAuthority issuer =
        flaws.contains(IdentityFaultCommand.Flaw.UNTRUSTED)
            ? CertificateAuthority.create(workload.getTrustDomain(), now)
            : authority;
    IssuedSvid svid =
        flaws.contains(IdentityFaultCommand.Flaw.EXPIRED)
            ? issuer.issue(workload, new Validity(now.minus(lifetime), now.minusSeconds(1)))
            : issuer.issue(workload, now, lifetime);
    LOG.info(
        "issued {} serial={} not_before={} not_after={}",
        workload,
        svid.certificate().getSerialNumber().toString(16),
        svid.certificate().getNotBefore().toInstant(),
        svid.certificate().getNotAfter().toInstant());
    return svid;
  }

  private X509SVIDResponse response(IssuedSvid svid) throws CertificateEncodingException {
    return X509SVIDResponse.newBuilder()
        .addSvids(
            X509SVID
                .newBuilder()
                .setSpiffeId(workload.toString())
                .setX509Svid(ByteString.copyFrom(svid.certificate().getEncoded()))
                .setX509SvidKey(ByteString.copyFrom(svid.key().getEncoded()))
                .setBundle(root()))
        .build();
  }

  /** The root does not change while the service runs, so there is only one response. */
  @Override
  public void fetchX509Bundles(
      X509BundlesRequest request, StreamObserver<X509BundlesResponse> answers) {
    try {
      answers.onNext(
          X509BundlesResponse.newBuilder()
              .putBundles(workload.getTrustDomain().toIdString(), root())
              .build());
    } catch (CertificateEncodingException e) {
      answers.onError(Status.INTERNAL.withDescription(e.getMessage()).asRuntimeException());
    }
  }

  private ByteString root() throws CertificateEncodingException {
    return ByteString.copyFrom(authority.root().certificate().getEncoded());
  }
}
