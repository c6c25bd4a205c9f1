package io.meshspan.spring;

import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import java.util.Set;

/** Gives the span of a finished Lettuce command the server and status that Lettuce leaves out. */
final class RedisSpan {
  /** Replies after which the client repeats the command: on another node, or with the script. */
  private static final Set<String> RETRIED = Set.of("MOVED", "ASK", "NOSCRIPT");

  /** Lettuce tries these on each new connection, and goes on if the server is too old for them. */
  private static final Set<String> HANDSHAKE = Set.of("HELLO", "CLIENT");

  private static final Set<String> UNSUPPORTED = Set.of("ERR", "NOPROTO");

  private RedisSpan() {}

  static void describe(Observation.Context context, String command, Span span) {
    KeyValue host = context.getLowCardinalityKeyValue("net.sock.peer.addr");
    KeyValue port = context.getLowCardinalityKeyValue("net.sock.peer.port");
    if (host != null && port != null) {
      span.setAttribute("server.address", host.getValue());
      span.setAttribute("server.port", port.getValue()); // the sanitizer makes it an integer
    }
    KeyValue reply = context.getHighCardinalityKeyValue("lettuce.command.error");
    if (reply != null) {
      String code = reply.getValue().split(" ", 2)[0];
      span.setAttribute("db.response.status_code", code);
      if (!RETRIED.contains(code) && !(HANDSHAKE.contains(command) && UNSUPPORTED.contains(code))) {
        span.setAttribute("error.type", code);
        span.setStatus(StatusCode.ERROR, reply.getValue());
      }
    }
  }
}
