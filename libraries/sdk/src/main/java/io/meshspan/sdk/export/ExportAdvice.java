package io.meshspan.sdk.export;

/** Advice for the log on how to correct a failed export. */
final class ExportAdvice {
  private ExportAdvice() {}

  /** A sentence; empty if there is no advice. */
  static String of(ExportResult result, Target target) {
    String setting = target.setting();
    boolean isOtlp = setting.startsWith("OTEL_EXPORTER_OTLP_");
    return switch (result.cause()) {
      case UNREACHABLE ->
          setting.isEmpty() ? "" : "Start a backend (meshspan up) or correct " + setting + ".";
      case CLOSED ->
          target.endpoint().startsWith("http:")
              ? "The server closed the connection. If it uses TLS, write https in the address."
              : "The server closed the connection: check its log.";
      case TLS ->
          isOtlp && result.reason().contains("certification path")
              ? "Set OTEL_EXPORTER_OTLP_CERTIFICATE to a file with the issuer's certificate."
              : "";
      case HOST_NAME -> "Use a name or address that the backend's certificate contains.";
      case NO_ANSWER ->
          "The server accepts connections but does not respond: check its load"
              + (isOtlp ? ", or raise OTEL_EXPORTER_OTLP_TIMEOUT." : ".");
      case CREDENTIALS ->
          isOtlp
              ? "Put a token that may send spans into the file in MESHSPAN_TOKEN_FILE, or set"
                  + " OTEL_EXPORTER_OTLP_HEADERS=authorization=Bearer%20TOKEN."
              : setting.startsWith("OTEL_EXPORTER_JAEGER_")
                  ? "Set JAEGER_AUTH_TOKEN, or JAEGER_USER and JAEGER_PASSWORD."
                  : "The backend requires credentials.";
      case PATH ->
          isOtlp
              ? "Check the port, usually 4318, and the path: /v1/traces is appended to"
                  + " OTEL_EXPORTER_OTLP_ENDPOINT, but not to OTEL_EXPORTER_OTLP_TRACES_ENDPOINT."
              : "The server does not accept spans at this path.";
      case BUSY -> "The backend is overloaded or not ready: check its log.";
      case NO_BACKEND ->
          "Another server responded, such as a login page or a proxy"
              + (setting.isEmpty() ? "." : ": set " + setting + " to the backend's address.");
      case SANDBOX ->
          "This JVM's sandbox refuses the connection. Grant Meshspan's jar a"
              + " java.net.SocketPermission to connect to that address, and restart; see"
              + " docs/servers/agent.md#sandboxes.";
      case NONE, TOO_LARGE, OTHER -> "";
    };
  }
}
