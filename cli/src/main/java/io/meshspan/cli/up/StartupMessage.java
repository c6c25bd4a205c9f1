package io.meshspan.cli.up;

import io.meshspan.backend.Backend;
import io.meshspan.backend.Ports;
import io.meshspan.backend.RecoveredSpans;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.AccessTokens;
import io.meshspan.backend.access.Right;
import java.io.PrintWriter;
import java.net.InetAddress;

/** Prints the addresses of a started backend, and how to send spans to it. */
final class StartupMessage {
  private final PrintWriter out;
  private final Access access;

  StartupMessage(PrintWriter out, Access access) {
    this.out = out;
    this.access = access;
  }

  void print(Backend backend) {
    Ports ports = backend.ports();
    out.printf("Meshspan %s is running.%n%n", Backend.version());
    out.printf("  Web UI      %s%n", access.pageUrl(ports.query()));
    out.printf("  OTLP gRPC   %s%n", access.url(ports.otlpGrpc()));
    out.printf("  OTLP HTTP   %s%n", access.url(ports.otlpHttp()));
    out.printf("  Zipkin      %s/api/v2/spans%n", access.url(ports.zipkin()));
    out.printf(
        "  Jaeger UDP  %s%n",
        ports.jaegerUdp() == 0
            ? "off, since UDP supports neither tokens nor TLS"
            : access.host() + ":" + ports.jaegerUdp());
    out.printf("  Jaeger HTTP %s/api/traces%n", access.url(ports.jaegerHttp()));
    out.printf("  Jaeger API  %s/api/services%n", access.url(ports.query()));
    out.printf("  Jaeger gRPC %s%n", access.url(ports.jaegerGrpc()));
    out.printf("  Tempo API   %s%n", access.url(ports.tempo()));
    out.printf("  Sampling    %s/sampling%n", access.url(ports.sampling()));
    out.printf("  Metrics     %s/metrics%n%n", access.url(ports.metrics()));
    printAccess();
    out.printf(
        "To send spans, start your application with the OpenTelemetry Java agent, for"
            + " example%s:%n%n",
        access.tokens().isPresent()
            ? ", and set OTEL_EXPORTER_OTLP_HEADERS=authorization=Bearer%20YOUR-TOKEN"
            : "");
    // The quotes are for PowerShell, which splits an option at its first dot. By default the
    // agent also sends metrics, which the backend discards.
    out.printf(
        "  java -javaagent:opentelemetry-javaagent.jar \"-Dotel.exporter.otlp.endpoint=%s\""
            + " \"-Dotel.metrics.exporter=none\" -jar yours.jar%n%n",
        access.url(ports.otlpHttp()));
    if (access.url(ports.otlpHttp()).startsWith("https:")) {
      out.printf(
          "If its JVM does not trust this certificate, set OTEL_EXPORTER_OTLP_CERTIFICATE.%n%n");
    }
    backend.recoveredSpans().ifPresent(this::print);
  }

  private void printAccess() {
    InetAddress address = access.address();
    if (address.isAnyLocalAddress()) {
      out.printf("It listens on all addresses of this machine.%n");
    }
    if (access.tokens().isPresent()) {
      printTokens(access.tokens().get());
    } else if (!address.isLoopbackAddress()) {
      out.printf("No token is required: anyone who can connect can read and send spans.%n%n");
    }
  }

  private void printTokens(AccessTokens tokens) {
    out.printf(
        access.signOn().isPresent()
            ? "People sign in through the proxy. Every other request must carry a token (authorization: Bearer TOKEN).%n"
            : "Every request must carry a token (authorization: Bearer TOKEN); the web UI asks for one"
                + " once.%n");
    for (Right right : Right.values()) {
      int count = tokens.count(right);
      out.printf(
          "  %-17s  %d %s for %s%n",
          right.flag(), count, count == 1 ? "token" : "tokens", right.description());
      if (tokens.isWidened(right)) {
        out.printf(
            "    Warning: a token in this file is also in another, and has its rights too.%n");
      }
    }
    out.println();
  }

  private void print(RecoveredSpans recovered) {
    out.printf("Recovered spans: %,d%n", recovered.spans());
    recovered.unreadable().forEach(out::println);
  }
}
