package io.meshspan.agent.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.sdk.export.Connector;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.exporter.internal.TlsConfigHelper;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Posts the {@code runtime.exit} of a process without an SDK, whose start may take longer than an
 * exit waits. Unlike the JDK's HTTP clients, it needs no thread and no logging. Sends once.
 */
final class DirectSender implements Consumer<Attributes> {
  private static final int TIMEOUT_MILLIS = 2_000;

  private final StringBuilder head = new StringBuilder("POST ");
  private final Map<String, String> resource;
  private final Attributes process;
  private final Socket socket;

  /** Connects. */
  DirectSender(DirectSettings settings, Map<String, String> resource, Attributes process)
      throws IOException {
    this.resource = resource;
    this.process = process;
    URI url = settings.url();
    head.append(url.getRawPath().isEmpty() ? "/" : url.getRawPath()).append(" HTTP/1.1\r\n");
    addHeader("Host", url.getRawAuthority());
    addHeader("Content-Type", "application/x-protobuf");
    for (Map.Entry<String, String> header : settings.headers().entrySet()) {
      addHeader(header.getKey(), header.getValue());
    }
    Socket plain = new Connector().connect(url, Proxy.NO_PROXY, TIMEOUT_MILLIS);
    plain.setSoTimeout(TIMEOUT_MILLIS);
    socket = url.getScheme().equals("https") ? secure(plain, settings) : plain;
  }

  private void addHeader(String name, String value) {
    head.append(String.join(": ", name, value).replaceAll("[\r\n]", " ")).append("\r\n");
  }

  private static Socket secure(Socket plain, DirectSettings settings) throws IOException {
    TlsConfigHelper tls = new TlsConfigHelper();
    if (!settings.otlp("certificate").isEmpty()) {
      tls.setTrustManagerFromCerts(read(settings, "certificate"));
    }
    if (!settings.otlp("client.key").isEmpty()) {
      tls.setKeyManagerFromCerts(
          read(settings, "client.key"), read(settings, "client.certificate"));
    }
    return Connector.secure(plain, settings.url().getHost(), tls.getSslContext());
  }

  private static byte[] read(DirectSettings settings, String name) throws IOException {
    return Files.readAllBytes(Path.of(settings.otlp(name)));
  }

  @Override
  public void accept(Attributes exit) {
    Map<Object, Object> attributes = new HashMap<>(process.asMap());
    attributes.putAll(exit.asMap());
    byte[] body = SingleSpanRequest.encode(resource, "runtime.exit", attributes);
    addHeader("Content-Length", String.valueOf(body.length));
    try (socket) {
      socket.getOutputStream().write(head.append("\r\n").toString().getBytes(UTF_8));
      socket.getOutputStream().write(body);
      var unused = socket.getInputStream().read(); // a server may drop a request whose client left
    } catch (IOException e) {
      // No time is left for a retry.
    }
  }
}
