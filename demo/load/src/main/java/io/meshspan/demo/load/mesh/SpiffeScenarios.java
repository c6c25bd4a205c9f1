package io.meshspan.demo.load.mesh;

import io.meshspan.api.spiffe.HandshakeOutcome;
import io.meshspan.api.spiffe.MtlsHandshakeSpan;
import io.meshspan.api.spiffe.SpiffeSpans;
import io.meshspan.api.spiffe.SvidFetchSpan;
import io.meshspan.api.spiffe.SvidRenewalSpan;
import io.meshspan.api.spiffe.SvidType;
import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

/** Identity documents (SVIDs), and the mutual TLS handshakes that use them. */
final class SpiffeScenarios extends Scenarios {
  private static final ZipfDistribution<String> CIPHERS =
      ZipfDistribution.of(
          1.5,
          List.of(
              "TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256"));

  SpiffeScenarios(ScenarioContext context) {
    super(context);
  }

  /** A node renews its SVID and reconnects to some of its peers. */
  void renewal() {
    SimulatedNode node = context.anyNode();
    try (SvidRenewalSpan span = node.meshspan().spiffe().svidRenewal(node.name())) {
      context.take(node, 4_000);
      span.spiffeId(node.spiffeId()).svidTtl(3_600).svidSerial(random.hex("", 16));
      if (!context.fails(span, SimulatedFailure.UNREACHABLE, "spire-server")) {
        List<SimulatedNode> peers = context.peersOf(node);
        int count = random.between(2, peers.size());
        context.atOnce(peers.subList(0, count), peer -> handshake(node, peer));
      }
    }
  }

  /** A node that starts fetches its SVID and connects to all peers. */
  void fetch() {
    SimulatedNode node = context.anyNode();
    try (SvidFetchSpan span = node.meshspan().spiffe().svidFetch(node.name())) {
      context.take(node, 6_000);
      span.spiffeId(node.spiffeId()).trustDomain(SimulatedNode.TRUST_DOMAIN).svidTtl(3_600);
      span.svidType(random.happens(0.9) ? SvidType.X509 : SvidType.JWT);
      context.atOnce(context.peersOf(node), peer -> handshake(node, peer));
    }
  }

  void handshake(SimulatedNode client, SimulatedNode server) {
    boolean isResumed = random.happens(0.35);
    String cipher = random.oneOf(CIPHERS);
    try (MtlsHandshakeSpan request =
        client.meshspan().spiffe().mtlsHandshake(client.spiffeId(), server.spiffeId())) {
      context.travel();
      SpiffeSpans serving = server.meshspan().spiffe().continuing(received(request.trace()));
      HandshakeOutcome outcome = HandshakeOutcome.ACCEPTED;
      try (MtlsHandshakeSpan served =
          serving.as(SpanKind.SERVER).mtlsHandshake(client.spiffeId(), server.spiffeId())) {
        context.take(server, isResumed ? 300 : 1_900);
        if (context.fails(served, SimulatedFailure.EXPIRED, client.name())) {
          outcome = HandshakeOutcome.EXPIRED;
        }
        describe(served, cipher, isResumed, outcome);
      }
      context.travel();
      describe(request, cipher, isResumed, outcome);
    }
  }

  private static void describe(
      MtlsHandshakeSpan span, String cipher, boolean isResumed, HandshakeOutcome outcome) {
    span.tlsProtocolVersion("1.3").tlsCipher(cipher).sessionResumed(isResumed).outcome(outcome);
  }
}
