package io.meshspan.backend.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backend with TLS and a certificate made by this test. */
@Tag("slow")
final class TlsTest {
  @TempDir Path folder;

  private static Backend start(Certificates made) {
    return Backend.start(
        BackendConfig.onFreePorts()
            .withAccess(
                new Access(
                    Access.loopback(),
                    Optional.empty(),
                    Optional.of(made.files()),
                    Set.of(),
                    Access.Unprotected.REFUSED)));
  }

  @Test
  void theImagesHealthCheckPassesWithAndWithoutTls() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/curl")), "needs curl, as the image has");
    try (Backend plain = Backend.start(BackendConfig.onFreePorts());
        Backend secure = start(Certificates.make(folder, "first", "EC"))) {
      assertThat(healthCheck(plain.ports().metrics(), "ready")).isZero();
      assertThat(healthCheck(secure.ports().metrics(), "ready")).isZero();
      assertThat(healthCheck(secure.ports().metrics(), "unknown")).as("any status but 200").isOne();
    }
  }

  private static int healthCheck(int port, String route) throws Exception {
    String dockerfile = Files.readString(Path.of("../../deploy/Dockerfile"));
    String command =
        dockerfile
            .replaceFirst("(?s).*HEALTHCHECK.*?CMD ", "")
            .replaceFirst("--max-time \\d+", "") // a busy machine may need longer
            .replace("8888/health/ready", port + "/health/" + route);
    return new ProcessBuilder("/bin/sh", "-c", command).start().waitFor();
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  void exportersAndBrowsersConnectOverTls(String kind) throws Exception {
    Certificates made = Certificates.make(folder, "first", kind);
    byte[] trusted = Files.readAllBytes(made.certificate());
    try (Backend backend = start(made)) {
      send(
          OtlpGrpcSpanExporter.builder()
              .setEndpoint("https://localhost:" + backend.otlpGrpcPort())
              .setTrustedCertificates(trusted)
              .build());
      assertThat(backend.spansReceived()).isEqualTo(1);
      send(
          OtlpHttpSpanExporter.builder()
              .setEndpoint("https://localhost:" + backend.otlpHttpPort() + "/v1/traces")
              .setTrustedCertificates(trusted)
              .build());
      assertThat(backend.spansReceived()).isEqualTo(2);

      HttpClient client = HttpClient.newBuilder().sslContext(trusting(made)).build();
      assertThat(get(client, backend.queryPort(), "/").body()).contains("<!doctype html>");
      assertThat(get(client, backend.queryPort(), "/api/services").version())
          .isEqualTo(HttpClient.Version.HTTP_2);
      assertThat(get(client, backend.ports().tempo(), "/api/echo").statusCode()).isEqualTo(200);
      assertThat(get(client, backend.ports().zipkin(), "/").statusCode()).isEqualTo(404);
      assertThat(get(client, backend.ports().jaegerHttp(), "/").statusCode()).isEqualTo(404);
      assertThat(backend.ports().jaegerUdp()).as("datagrams cannot be encrypted").isZero();
    }
  }

  private static void send(SpanExporter exporter) {
    try (SdkTracerProvider provider =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(exporter))
            .build()) {
      provider.get("test").spanBuilder("raft.commit").startSpan().end();
    }
  }

  private static HttpResponse<String> get(HttpClient client, int port, String path)
      throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create("https://localhost:" + port + path))
            .timeout(Duration.ofSeconds(20))
            .build(),
        BodyHandlers.ofString());
  }

  private static SSLContext trusting(Certificates made) throws Exception {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream in = Files.newInputStream(made.certificate())) {
      trusted.setCertificateEntry(
          "own", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  @Test
  void withTlsTheSessionCookieIsSecure() throws Exception {
    Certificates made = Certificates.make(folder, "first", "EC");
    Access access =
        new Access(
            Access.loopback(),
            TokenAccess.on(Access.loopback(), folder).tokens(),
            Optional.of(made.files()),
            Set.of(),
            Access.Unprotected.REFUSED);
    HttpClient client = HttpClient.newBuilder().sslContext(trusting(made)).build();
    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withAccess(access))) {
      assertThat(get(client, backend.queryPort(), "/api/services").statusCode()).isEqualTo(401);
      assertThat(get(client, backend.otlpHttpPort(), "/v1/traces").statusCode()).isEqualTo(401);
      HttpResponse<String> filled =
          client.send(
              HttpRequest.newBuilder(URI.create("https://localhost:" + backend.queryPort() + "/"))
                  .header("Content-Type", "application/x-www-form-urlencoded")
                  .POST(HttpRequest.BodyPublishers.ofString("token=" + TokenAccess.TOKEN))
                  .build(),
              BodyHandlers.ofString());
      String cookie = filled.headers().firstValue("set-cookie").orElseThrow();
      assertThat(cookie).contains("; Secure").doesNotContain(TokenAccess.TOKEN);
      HttpResponse<String> request =
          client.send(
              HttpRequest.newBuilder(
                      URI.create("https://localhost:" + backend.queryPort() + "/api/services"))
                  .header("Cookie", "other=1; " + cookie.substring(0, cookie.indexOf(';')))
                  .build(),
              BodyHandlers.ofString());
      assertThat(request.version()).isEqualTo(HttpClient.Version.HTTP_2);
      assertThat(request.statusCode()).isEqualTo(200);
    }
  }

  @Test
  void clientsWithoutTlsOrTrustCannotConnect() throws Exception {
    try (Backend backend = start(Certificates.make(folder, "first", "EC"))) {
      assertThatThrownBy(
              () -> get(HttpClient.newHttpClient(), backend.queryPort(), "/api/services"))
          .isInstanceOf(SSLException.class);
      String response;
      try {
        response = RawClient.ask(backend.queryPort(), "GET /api/services", "Host: localhost");
      } catch (IOException e) {
        response = "";
      }
      assertThat(response).doesNotContain("HTTP/1.1");
    }
  }

  @Test
  void aRenewedCertificateIsLoadedWithoutRestart() throws Exception {
    Certificates first = Certificates.make(folder, "first", "EC");
    Certificates second = Certificates.make(folder, "second", "EC");
    SSLContext trustsSecond = trusting(second);
    SSLContext trustsFirst = trusting(first);
    try (Backend backend = start(first)) {
      assertThat(nameServed(backend, trustsFirst)).contains("CN=first");
      Path keyOfFirst = Files.copy(first.key(), folder.resolve("kept.key"));

      Files.writeString(first.key(), "half");
      Files.setLastModifiedTime(first.key(), FileTime.from(Instant.now().plusSeconds(5)));
      await()
          .pollDelay(Duration.ofMillis(1_500))
          .until(() -> nameServed(backend, trustsFirst).contains("CN=first"));

      second.replace(first);
      Files.delete(keyOfFirst);
      await()
          .atMost(Duration.ofSeconds(20))
          .ignoreExceptions()
          .until(() -> nameServed(backend, trustsSecond).contains("CN=second"));
    }
  }

  // Uses a new client each time, since open connections keep their certificate.
  private static String nameServed(Backend backend, SSLContext trust) throws Exception {
    HttpResponse<String> response =
        get(HttpClient.newBuilder().sslContext(trust).build(), backend.queryPort(), "/health/live");
    X509Certificate served =
        (X509Certificate) response.sslSession().orElseThrow().getPeerCertificates()[0];
    return served.getSubjectX500Principal().getName();
  }
}
