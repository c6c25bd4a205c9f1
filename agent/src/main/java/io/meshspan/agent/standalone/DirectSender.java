package io.meshspan.agent.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.sdk.export.Connector;
import io.meshspan.sdk.export.ReceiverAddresses;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.exporter.internal.TlsConfigHelper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * Posts the {@code runtime.exit} of a process without an SDK, whose start may take longer than an
 * exit waits. Unlike the JDK's HTTP clients, it needs no thread and no logging.
 */
final class DirectSender {
  private static final int TIMEOUT_MILLIS = 2_000;

  /** Leaves an exit the time to try another address. */
  private static final int SHARE_MILLIS = 400;

  private final StringBuilder head = new StringBuilder("POST ");
  private final ReceiverAddresses addresses = new ReceiverAddresses();
  private final URI url;
  private final SSLContext tls; // null for plain HTTP
  private final Function<Attributes, byte[]> encoder;

  /** Reads the token and the certificates. */
  DirectSender(DirectSettings settings, Function<Attributes, byte[]> encoder) throws IOException {
    this.encoder = encoder;
    url = settings.url();
    head.append(url.getRawPath().isEmpty() ? "/" : url.getRawPath()).append(" HTTP/1.1\r\n");
    addHeader("Host", url.getRawAuthority());
    addHeader("Content-Type", "application/x-protobuf");
    for (Map.Entry<String, String> header : settings.headers().entrySet()) {
      addHeader(header.getKey(), header.getValue());
    }
    tls = url.getScheme().equals("https") ? tls(settings) : null;
  }

  private void addHeader(String name, String value) {
    head.append(String.join(": ", name, value).replaceAll("[\r\n]", " ")).append("\r\n");
  }

  private static SSLContext tls(DirectSettings settings) throws IOException {
    TlsConfigHelper tls = new TlsConfigHelper();
    if (!settings.otlp("certificate").isEmpty()) {
      tls.setTrustManagerFromCerts(read(settings, "certificate"));
    }
    if (!settings.otlp("client.key").isEmpty()) {
      tls.setKeyManagerFromCerts(
          read(settings, "client.key"), read(settings, "client.certificate"));
    }
    return tls.getSslContext();
  }

  private static byte[] read(DirectSettings settings, String name) throws IOException {
    return Files.readAllBytes(Path.of(settings.otlp(name)));
  }

  /**
   * Connects to the first address that works.
   *
   * @param awaitsResponse whether the connection reads the status, and then tries other addresses
   */
  Connection connect(boolean awaitsResponse) throws IOException {
    while (true) {
      Socket plain = new Connector(addresses).connect(url, Proxy.NO_PROXY, TIMEOUT_MILLIS);
      InetAddress address = plain.getInetAddress();
      try {
        plain.setSoTimeout(addresses.hasOtherThan(address) ? SHARE_MILLIS : TIMEOUT_MILLIS);
        Socket socket = tls == null ? plain : Connector.secure(plain, url.getHost(), tls);
        return new Connection(socket, address, awaitsResponse);
      } catch (IOException e) {
        plain.close();
        addresses.failed(address);
        if (!addresses.hasOtherThan(address)) {
          throw e;
        }
      }
    }
  }

  /** The whole request, for a single write. */
  byte[] request(Attributes exit) {
    byte[] body = encoder.apply(exit);
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes((head + "Content-Length: " + body.length + "\r\n\r\n").getBytes(UTF_8));
    request.writeBytes(body);
    return request.toByteArray();
  }

  /** An open connection, for one report. */
  final class Connection implements Consumer<Attributes> {
    private final Socket socket;
    private final OutputStream out;
    private final InetAddress address;
    private final boolean awaitsResponse;

    private Connection(Socket socket, InetAddress address, boolean awaitsResponse)
        throws IOException {
      this.socket = socket;
      this.out = socket.getOutputStream();
      this.address = address;
      this.awaitsResponse = awaitsResponse;
    }

    @Override
    public void accept(Attributes exit) {
      byte[] request = request(exit);
      try {
        for (Connection each = this; !each.post(request); each = connect(true)) {
          each.close();
          addresses.failed(each.address);
          if (!addresses.hasOtherThan(each.address)) {
            return;
          }
        }
      } catch (IOException e) {
        // No address is left.
      }
    }

    /** Leaves the socket open, since a server may drop a request whose client has left. */
    private boolean post(byte[] request) {
      try {
        out.write(request);
        return !awaitsResponse
            || new String(socket.getInputStream().readNBytes(10), UTF_8).endsWith(" 2");
      } catch (IOException e) {
        return false;
      }
    }

    void close() throws IOException {
      socket.close();
    }
  }
}
