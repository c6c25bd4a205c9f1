package io.meshspan.cli.transfer;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;

/** Answers requests with one handler after the other, and the last one from then on. */
final class ScriptedServer implements AutoCloseable {
  private final HttpServer server;
  private final AtomicInteger requests = new AtomicInteger();

  ScriptedServer(HttpHandler... script) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          script[Math.min(requests.getAndIncrement(), script.length - 1)].handle(exchange);
          exchange.close();
        });
    server.start();
  }

  static HttpHandler respond(int status, byte[] body) {
    return exchange -> {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body);
    };
  }

  /** Closes the connection without a response. */
  static HttpHandler disconnect() {
    return exchange -> {
      throw new IOException("as if the process had ended");
    };
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  int requests() {
    return requests.get();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
