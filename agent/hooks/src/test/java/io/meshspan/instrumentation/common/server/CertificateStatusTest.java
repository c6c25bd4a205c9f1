package io.meshspan.instrumentation.common.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CertificateStatusTest {
  private static final String PASSWORD = "only for a test";

  private final SimulatedNode node = new SimulatedNode("db", "1");

  @TempDir Path folder;

  /** Adds a certificate that is valid from the start of the node's clock. */
  private KeyStore withCertificate(String name, int days) throws Exception {
    Path file = folder.resolve("keys.p12");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-Duser.timezone=UTC"));
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-alias", name, "-dname", "CN=" + name));
    command.addAll(List.of("-startdate", "2026/01/01 00:00:00", "-validity", "" + days));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    Process keytool =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("keytool.txt").toFile())
            .start();
    assertThat(keytool.waitFor()).isZero();
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  private String status() {
    return node.last(
        "mesh.certificate_status",
        "mesh.certificate.subject",
        "mesh.certificate.lifetime",
        "mesh.certificate.remaining");
  }

  @Test
  @Tag("slow")
  void theFirstToExpireIsReportedUnlessItsKeyStoreHasANewerOne() throws Exception {
    KeyStore old = withCertificate("old", 1);
    KeyStore renewed = withCertificate("new", 2);
    List<KeyStore> inUse = new ArrayList<>(List.of(renewed, old));
    node.reporter().everyRound(new CertificateStatus(() -> inUse)::report);
    node.run(20);
    assertThat(status()).isEqualTo("CN=old 86400 86399.5");

    inUse.remove(old);
    node.run(20);
    assertThat(status()).isEqualTo("CN=new 172800 172779.5");
  }
}
