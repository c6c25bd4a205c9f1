package io.meshspan.instrumentation.spiffe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.meshspan.api.mapek.ExecutePhaseSpan;
import io.meshspan.api.spiffe.SpiffeAttributes;
import io.meshspan.api.spiffe.SvidType;
import io.meshspan.testing.MeshspanExtension;
import io.meshspan.testing.SpiffeAssert;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.spiffe.svid.x509svid.X509Svid;
import io.spiffe.workloadapi.DefaultWorkloadApiClient;
import io.spiffe.workloadapi.DefaultWorkloadApiClient.ClientOptions;
import io.spiffe.workloadapi.DefaultX509Source;
import io.spiffe.workloadapi.DefaultX509Source.X509SourceOptions;
import io.spiffe.workloadapi.Watcher;
import io.spiffe.workloadapi.WorkloadApiClient;
import io.spiffe.workloadapi.X509Context;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests java-spiffe's client and its source with a Workload API. */
class SvidsAreRecordedTest {
  private static final String ID = "spiffe://mesh.test/node/one";
  private static final Duration LIFETIME = Duration.ofSeconds(90);

  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  private final Authority authority = new Authority("mesh.test");
  private ServedWorkloadApi served;
  private WorkloadApiClient client;

  @BeforeEach
  void connect() throws Exception {
    served = new ServedWorkloadApi();
    client =
        SpiffeTracing.of(spans.meshspan(), "node-1")
            .traced(
                DefaultWorkloadApiClient.newClient(
                    ClientOptions.builder().spiffeSocketPath(served.address()).build()));
  }

  @AfterEach
  void disconnect() throws Exception {
    client.close();
    served.close();
  }

  private X509Svid issue() throws Exception {
    X509Svid svid = authority.svid(ID, LIFETIME);
    served.push(authority, svid);
    return svid;
  }

  @Test
  void theFirstSvidIsAFetchAndLaterOnesAreRenewals() throws Exception {
    issue();
    try (DefaultX509Source source =
        DefaultX509Source.newSource(
            X509SourceOptions.builder()
                .workloadApiClient(client)
                .initTimeout(Duration.ofSeconds(20))
                .build())) {
      SpanData fetch =
          awaited()
              .svidFetch()
              .hasKind(SpanKind.CLIENT)
              .hasNodeId("node-1")
              .hasSpiffeId(ID)
              .hasTrustDomain("mesh.test")
              .hasSvidType(SvidType.X509)
              .span();
      assertThat(fetch.getAttributes().get(SpiffeAttributes.SPIFFE_SVID_TTL)).isBetween(60L, 90L);

      X509Svid second = issue();
      served.push(authority, second); // again, like an update of a bundle only
      X509Svid third = issue();
      await()
          .atMost(20, TimeUnit.SECONDS)
          .until(() -> source.getX509Svid().getLeaf().equals(third.getLeaf()));
      awaited().svidRenewal().times(2);
      awaited().svidRenewal().isRoot().hasSvidSerial(serial(second));
      awaited().svidRenewal().isRoot().hasSvidSerial(serial(third));
      awaited().svidFetch().times(1);
    }
  }

  @Test
  void theSelectedIdentityIsRecorded() throws Exception {
    String web = "spiffe://mesh.test/web";
    X509Svid firstAdmin = authority.svid("spiffe://mesh.test/admin", LIFETIME);
    X509Svid firstWeb = authority.svid(web, LIFETIME);
    served.push(authority, firstAdmin, firstWeb);
    try (DefaultX509Source source =
        DefaultX509Source.newSource(
            X509SourceOptions.builder()
                .workloadApiClient(client)
                .initTimeout(Duration.ofSeconds(20))
                .svidPicker(
                    svids ->
                        svids.stream()
                            .max(Comparator.comparing(svid -> svid.getSpiffeId().toString()))
                            .orElseThrow())
                .build())) {
      awaited().svidFetch().hasSpiffeId(web);

      X509Svid secondAdmin = authority.svid("spiffe://mesh.test/admin", LIFETIME);
      served.push(authority, secondAdmin, firstWeb); // renews an SVID that is not in use
      X509Svid secondWeb = authority.svid(web, LIFETIME);
      served.push(authority, secondAdmin, secondWeb);
      await()
          .atMost(20, TimeUnit.SECONDS)
          .until(() -> source.getX509Svid().getLeaf().equals(secondWeb.getLeaf()));
      awaited().svidRenewal().hasSpiffeId(web).hasSvidSerial(serial(secondWeb)).times(1);
    }
  }

  @Test
  void callsAreChildrenOfTheCurrentSpan() throws Exception {
    issue();
    client.fetchX509Context();
    X509Svid second = issue();
    try (ExecutePhaseSpan execute = spans.meshspan().mapeK().executePhase("node-1")) {
      client.fetchX509Context();
      awaited()
          .svidRenewal()
          .hasSvidSerial(serial(second))
          .isChildOf(execute.span().getSpanContext())
          .times(1);
    }
    awaited().svidFetch().times(1);
  }

  @Test
  void rejectedRequestsAreFailures() throws Exception {
    BlockingQueue<Throwable> errors = new LinkedBlockingQueue<>();
    client.watchX509Context(
        new Watcher<>() {
          @Override
          public void onUpdate(X509Context update) {}

          @Override
          public void onError(Throwable failure) {
            errors.add(failure);
          }
        });
    await().atMost(20, TimeUnit.SECONDS).until(() -> served.streams() == 1);
    served.fail(Status.INVALID_ARGUMENT.withDescription("who are you?").asRuntimeException());
    assertThat(errors.poll(20, TimeUnit.SECONDS)).as("the application is told").isNotNull();
    awaited().svidFetch().hasFailed().times(1);
  }

  @Test
  void aCancelledWatchEndsItsSpan() throws Exception {
    client.watchX509Context(
        new Watcher<>() {
          @Override
          public void onUpdate(X509Context update) {}

          @Override
          public void onError(Throwable failure) {}
        });
    client.close();
    SpanData fetch = awaited().svidFetch().hasFailed().times(1).span();
    assertThat(fetch.getStatus().getDescription()).contains("closed");
  }

  private SpiffeAssert awaited() {
    return assertThat(spans).within(Duration.ofSeconds(20)).spiffe();
  }

  private static String serial(X509Svid svid) {
    return svid.getLeaf().getSerialNumber().toString(16);
  }
}
