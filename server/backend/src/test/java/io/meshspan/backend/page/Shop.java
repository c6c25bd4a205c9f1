package io.meshspan.backend.page;

import io.meshspan.backend.Backend;
import java.time.Instant;

/**
 * Four minutes of a small shop, with a request every two seconds. In the last minute its database
 * takes 400 ms instead of 4, every other call to it fails, and stock runs in a new version.
 */
final class Shop {
  static final String DATABASE = "PostgreSQL stock";
  static final String QUEUE = "Kafka orders";

  private static final int REQUESTS = 120;
  private static final int FIRST_SLOW = 90;

  /** Too old for the live diagnosis. */
  private final long startMillis = System.currentTimeMillis() - 330_000;

  Instant faultBegins() {
    return Instant.ofEpochMilli(startMillis + 2_000L * FIRST_SLOW);
  }

  static String trace(int request) {
    return "%032x".formatted(0x5000 + request);
  }

  static boolean isSlow(String address) {
    return requestOf(address) >= FIRST_SLOW;
  }

  static boolean hasFailed(String address) {
    return isSlow(address) && requestOf(address) % 2 == 0;
  }

  private static int requestOf(String address) {
    return Integer.parseInt(address.replaceAll(".*/trace/(\\p{XDigit}{32}).*", "$1"), 16) - 0x5000;
  }

  void sendTo(Backend backend) {
    try (Mesh mesh = new Mesh(backend)) {
      for (int i = 0; i < REQUESTS; i++) {
        mesh.send(request(i));
      }
      mesh.arrives();
    }
  }

  private TraceScript request(int number) {
    boolean isSlow = number >= FIRST_SLOW;
    long query = isSlow ? 400_000 : 4_000;
    String error = isSlow && number % 2 == 0 ? "lock timeout" : "";
    String stock = isSlow ? "stock/b#2.0" : "stock/a#1.9";
    String route = number % 3 == 0 ? "POST /orders" : "GET /items";
    TraceScript trace = new TraceScript(trace(number), startMillis + 2_000L * number);
    trace.span(-1, "web/1", route, "SERVER", 0, query + 30_000);
    trace.span(0, "web/1", "PUT", "CLIENT", 1_000, query + 4_000).failed(error);
    trace.span(1, stock, "PUT /stock", "SERVER", 2_000, query + 2_000).failed(error);
    trace
        .span(2, stock, "UPDATE stock", "CLIENT", 3_000, query)
        .with("db.system.name", "postgresql")
        .with("db.namespace", "stock")
        .failed(error);
    trace
        .span(0, "web/1", "POST", "CLIENT", query + 6_000, 20_000)
        .with("server.address", "cards.example");
    inQueue(trace.span(0, "web/1", "send orders", "PRODUCER", query + 27_000, 1_000));
    inQueue(trace.span(5, "mailer/1", "process orders", "CONSUMER", query + 40_000, 5_000));
    return trace;
  }

  private static void inQueue(TraceScript.Line span) {
    span.with("messaging.system", "kafka").with("messaging.destination.name", "orders");
  }
}
