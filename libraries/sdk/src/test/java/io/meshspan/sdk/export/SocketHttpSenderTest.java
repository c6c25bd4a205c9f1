package io.meshspan.sdk.export;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.linecorp.armeria.internal.common.util.SelfSignedCertificate;
import io.meshspan.sdk.tls.RenewedTls;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.exporter.internal.TlsConfigHelper;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.testing.trace.TestSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports to a server socket, whose behaviour each test scripts. */
@Tag("slow")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SocketHttpSenderTest {
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
  private static final int BEYOND_SOCKET_BUFFERS = 12 << 20;
  private static byte[] key;
  private static byte[] certificate;

  private final List<Socket> connections = new CopyOnWriteArrayList<>();
  private final List<String> heads = new CopyOnWriteArrayList<>();
  private final List<byte[]> bodies = new CopyOnWriteArrayList<>();
  private final ProxySelector proxies = ProxySelector.getDefault();
  private ServerSocket server;
  private volatile SpanExporter exporter;

  private interface Script {
    void run(Socket connection) throws IOException;
  }

  @BeforeAll
  static void createCertificate() throws Exception {
    SelfSignedCertificate signed = new SelfSignedCertificate("localhost", "EC", 256);
    key = signed.key().getEncoded();
    certificate = signed.cert().getEncoded();
    signed.delete();
  }

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    ProxySelector.setDefault(proxies);
    exporter.close();
    server.close();
    for (Socket each : connections) {
      each.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void compressedRequestsShareOneConnection(String scheme) throws IOException {
    exporter =
        OtlpExporter.of(
            serve(scheme, this::acceptAll).setCompression("gzip").addHeader("host", "other"));

    assertThat(List.of(export(9), export(9), export(9))).containsOnly(ExportResult.ACCEPTED);
    assertThat(connections).hasSize(1);
    assertThat(heads.get(2))
        .startsWith("POST /v1/traces HTTP/1.1\r\n")
        .contains("Content-Encoding: gzip", "Host: other")
        .doesNotContain("localhost");
    assertThat(new GZIPInputStream(new ByteArrayInputStream(bodies.get(2))))
        .asString(ISO_8859_1)
        .contains("x".repeat(9));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "HTTP/1.1 408 Request Timeout\r\n\r\n"})
  void aConnectionThatTheServerClosedWhileIdleIsReplaced(String lastBytes) throws IOException {
    exporter = OtlpExporter.of(serve("http", this::acceptAll));
    export(1);
    write(connections.get(0), lastBytes);
    connections.get(0).close();

    assertThat(export(1)).isEqualTo(ExportResult.ACCEPTED);
    assertThat(connections).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void aResponseBeforeTheEndOfTheBodyIsReported(String scheme) {
    Script reject =
        socket -> {
          readHead(socket);
          write(socket, "HTTP/1.1 413 Too Large\r\n\r\n");
          connections.get(0).close();
        };
    exporter = OtlpExporter.of(serve(scheme, reject));

    assertThat(export(BEYOND_SOCKET_BUFFERS).reason()).isEqualTo("HTTP status 413 Too Large");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void aServerThatStopsReadingTimesOut(String scheme) {
    exporter = OtlpExporter.of(serve(scheme, this::readHead).setTimeout(Duration.ofMillis(300)));

    assertThat(export(BEYOND_SOCKET_BUFFERS).reason()).isEqualTo("timeout");
  }

  @Test
  void aTricklingResponseTimesOutAndIsNotRequestedAgain() {
    Script trickle =
        socket -> {
          accept(socket);
          while (true) {
            // Waits for the second request, then sends one byte at a time.
            if (socket.getInputStream().available() > 0) {
              write(socket, "H");
            }
            LockSupport.parkNanos(10_000_000);
          }
        };
    exporter = OtlpExporter.of(serve("http", trickle).setTimeout(Duration.ofSeconds(2)));
    export(1);

    assertThat(export(1)).isEqualTo(ExportResult.LATE);
    assertThat(connections).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void aShutdownEndsABlockedWriteAndTheWatchdog(String scheme) {
    List<Thread> others = watchdogs();
    Script shutDown =
        socket -> {
          readHead(socket);
          exporter.shutdown();
        };
    exporter = OtlpExporter.of(serve(scheme, shutDown));

    assertThat(export(BEYOND_SOCKET_BUFFERS).kind()).isEqualTo(ExportResult.Kind.RETRY);
    assertThat(export(1).reason()).isEqualTo("the exporter is shut down");
    await().pollDelay(Duration.ZERO).until(() -> others.containsAll(watchdogs()));
  }

  @Test
  void aHeaderWithALineBreakIsNeitherSentNorShown() {
    exporter = OtlpExporter.of(serve("http", this::acceptAll).addHeader("key", "secret\r\na: b"));

    assertThat(export(1).reason()).contains("the header key").doesNotContain("secret");
    assertThat(connections).isEmpty();
  }

  @Test
  void theProxyOfTheJvmIsUsed() {
    useServerAsProxy();
    exporter = OtlpExporter.of(serve("http", this::acceptAll));

    assertThat(export(1)).isEqualTo(ExportResult.ACCEPTED);
    assertThat(heads).singleElement().asString().startsWith("POST http://localhost:");
  }

  @Test
  void eachRenewedTlsContextOpensATunnelThroughTheProxy() {
    Script tunnel =
        socket -> {
          readHead(socket);
          write(socket, "HTTP/1.1 200 Connection established\r\n\r\n");
          acceptAll(secure(socket));
        };
    SpanExporter given = serve("http", tunnel).setEndpoint(url("https")).build();
    AtomicReference<SSLContext> context = new AtomicReference<>(tls());
    exporter = OtlpExporter.of(given, new RenewedTls(context::get));
    useServerAsProxy();
    export(1);
    export(1);
    context.set(tls());

    assertThat(export(1)).isEqualTo(ExportResult.ACCEPTED);
    assertThat(heads)
        .map(head -> head.substring(0, head.indexOf(' ')))
        .containsExactly("CONNECT", "POST", "POST", "CONNECT", "POST");
  }

  private void useServerAsProxy() {
    ProxySelector.setDefault(ProxySelector.of((InetSocketAddress) server.getLocalSocketAddress()));
  }

  private static List<Thread> watchdogs() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("meshspan-timeouts"))
        .toList();
  }

  private ExportResult export(int nameLength) {
    SpanData span =
        TestSpanData.builder()
            .setName("x".repeat(nameLength))
            .setKind(SpanKind.INTERNAL)
            .setStatus(StatusData.unset())
            .setStartEpochNanos(1)
            .setEndEpochNanos(2)
            .setHasEnded(true)
            .build();
    return ExportResult.of(exporter, List.of(span), 1, () -> {});
  }

  /** Runs the script for each connection. Returns the settings of a client without a timeout. */
  private OtlpHttpSpanExporterBuilder serve(String scheme, Script script) {
    new Thread(() -> acceptConnections(scheme, script)).start();
    return OtlpHttpSpanExporter.builder()
        .setEndpoint(url(scheme))
        .setTrustedCertificates(certificate)
        .setClientTls(key, certificate)
        .setTimeout(Duration.ZERO)
        .setRetryPolicy(null);
  }

  private String url(String scheme) {
    return scheme + "://localhost:" + server.getLocalPort() + "/v1/traces";
  }

  private void acceptConnections(String scheme, Script script) {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        socket.setTcpNoDelay(true);
        connections.add(socket);
        script.run(scheme.equals("https") ? secure(socket) : socket);
      } catch (IOException e) {
        // The connection or the test has ended.
      }
    }
  }

  private static Socket secure(Socket plain) throws IOException {
    SSLSocket socket = (SSLSocket) tls().getSocketFactory().createSocket(plain, null, false);
    socket.setNeedClientAuth(true);
    return socket;
  }

  private static SSLContext tls() {
    TlsConfigHelper tls = new TlsConfigHelper();
    tls.setTrustManagerFromCerts(certificate);
    tls.setKeyManagerFromCerts(key, certificate);
    return tls.getSslContext();
  }

  private void acceptAll(Socket socket) throws IOException {
    while (true) {
      accept(socket);
    }
  }

  private void accept(Socket socket) throws IOException {
    String length = readHead(socket).replaceFirst("(?s).*Content-Length: (\\d+).*", "$1");
    bodies.add(socket.getInputStream().readNBytes(Integer.parseInt(length)));
    write(socket, OK);
  }

  private String readHead(Socket socket) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    heads.add(head.toString());
    return head.toString();
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
  }
}
