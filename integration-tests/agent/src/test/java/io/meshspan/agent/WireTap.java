package io.meshspan.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** An OTLP receiver that keeps the paths, headers and bodies, and passes them on to a backend. */
final class WireTap implements AutoCloseable {
  private final Queue<String> received = new ConcurrentLinkedQueue<>();
  private final HttpServer server;
  private final String backend;

  WireTap(String backend) throws IOException {
    this.backend = backend;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::receive);
    server.start();
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      URI path = exchange.getRequestURI();
      received.add(path + " " + exchange.getRequestHeaders().entrySet() + new String(body, UTF_8));
      exchange.sendResponseHeaders(200, -1);
      var request = (HttpURLConnection) URI.create(backend + path).toURL().openConnection();
      request.setDoOutput(true);
      request.setRequestProperty("Content-Type", "application/x-protobuf");
      request.getOutputStream().write(body);
      request.getInputStream().close();
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** All that was received, as UTF-8. */
  String text() {
    return String.join("\n", received);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
