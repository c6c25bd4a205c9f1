package io.meshspan.cli.remote;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.SessionProtocol;
import com.linecorp.armeria.common.TlsKeyPair;
import com.linecorp.armeria.internal.common.util.SelfSignedCertificate;
import com.linecorp.armeria.server.Server;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemoteBackendTest {
  @ParameterizedTest
  @CsvSource({
    "http, HTTPS, use https:// with --endpoint if it has TLS",
    "https, HTTPS, specify its certificate with --ca-cert FILE",
    "https, HTTP, use http:// if it has no TLS"
  })
  @Tag("slow")
  void aMistakeAboutTlsGetsItsOwnRemedy(String scheme, SessionProtocol spoken, String remedy)
      throws Exception {
    InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    SelfSignedCertificate signed = new SelfSignedCertificate("localhost", "EC", 256);
    try (Server server =
        Server.builder()
            .https(loopback)
            .http(loopback)
            .tls(TlsKeyPair.of(signed.key(), signed.cert()))
            .serviceUnder("/", (context, request) -> HttpResponse.of(200))
            .build()) {
      server.start().join();
      URI endpoint = URI.create(scheme + "://localhost:" + server.activeLocalPort(spoken));
      RemoteBackend backend = new RemoteBackend(endpoint, Optional::empty, Optional.empty());

      assertThatThrownBy(() -> backend.get("/")).hasMessageEndingWith(remedy);
    }
  }
}
