package io.meshspan.cli.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.SessionProtocol;
import com.linecorp.armeria.common.TlsKeyPair;
import com.linecorp.armeria.internal.common.util.SelfSignedCertificate;
import com.linecorp.armeria.server.Server;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.cli.common.TrustedCertificates;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Tag("slow")
final class BackendOptionsTest {
  @Command
  private static final class Up {
    @Mixin BackendOptions options;
  }

  private final Up up = new Up();
  private final CommandLine command = new CommandLine(up);

  @Test
  void aReceiverWithAPrivateCaIsTrustedOnlyWithItsCertificate() throws Exception {
    SelfSignedCertificate signed = new SelfSignedCertificate("localhost", "EC", 256);
    SSLSocketFactory before = HttpsURLConnection.getDefaultSSLSocketFactory();
    try (Server server =
        Server.builder()
            .https(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .tls(TlsKeyPair.of(signed.key(), signed.cert()))
            .serviceUnder("/", (context, request) -> HttpResponse.of(200))
            .build()) {
      server.start().join();
      AlertTarget target =
          AlertTarget.of("https://localhost:" + server.activeLocalPort(SessionProtocol.HTTPS));
      Duration timeout = Duration.ofMinutes(1);
      assertThatThrownBy(() -> target.exchange("{}", timeout, 0)).isInstanceOf(SSLException.class);

      command.parseArgs("--outbound-ca-cert=" + signed.certificate());
      var unused = up.options.config();

      assertThat(target.exchange("{}", timeout, 0).status()).isEqualTo(200);
    } finally {
      HttpsURLConnection.setDefaultSSLSocketFactory(before);
    }
  }

  @Test
  void publicCasStayTrusted() throws Exception {
    SelfSignedCertificate signed = new SelfSignedCertificate("localhost", "EC", 256);
    TrustManagerFactory jdk = TrustManagerFactory.getInstance("PKIX");
    jdk.init((KeyStore) null);

    TrustedCertificates both =
        TrustedCertificates.read("--ca", signed.certificate().toPath(), command)
            .withJdkCertificates();

    assertThat(issuers(both.managers())).contains(signed.cert()).contains(issuers(jdk));
  }

  private static X509Certificate[] issuers(TrustManagerFactory trust) {
    return ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers();
  }
}
