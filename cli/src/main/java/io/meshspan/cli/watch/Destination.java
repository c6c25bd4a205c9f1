package io.meshspan.cli.watch;

import io.meshspan.cli.common.BackendPort;
import io.meshspan.cli.findings.DiagnosisClient;
import io.meshspan.cli.remote.RemoteOptions;
import io.meshspan.sdk.MeshspanSdk;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** The backend that a watcher sends to. Its page is known if it runs in this process. */
record Destination(CommandSpec command, URI otlp, Optional<URI> page) {
  Destination {
    otlp = URI.create(otlp.toString().replaceFirst("(/v1/traces)?/*$", ""));
  }

  /** Sends an empty message, since the SDK would retry a wrong address or token forever. */
  void check() {
    var backend = new RemoteOptions(command, token("--send-token-file"), trust()).connect(otlp);
    int status = backend.post("/v1/traces", new byte[0]).statusCode();
    if (status >= 300 && status < 429) {
      throw BackendPort.OTLP.mismatch(otlp + " answers with status " + status);
    }
  }

  DiagnosisClient queries() {
    var options = new RemoteOptions(command, token("--read-token-file"), trust());
    return new DiagnosisClient(options.connect(page.orElseThrow()));
  }

  boolean hasAlerts() {
    return page.isPresent()
        && new ClusterSummary(queries().findings(Optional.empty())).exitCode() == 3;
  }

  MeshspanSdk startSdk(Map<String, String> resource) {
    // Unlike the builder's settings, properties win over variables that are meant for an agent.
    System.setProperty("otel.sdk.disabled", "false");
    System.setProperty("otel.traces.exporter", "otlp");
    System.setProperty("otel.traces.sampler", "always_on");
    System.setProperty("otel.exporter.otlp.traces.endpoint", otlp + "/v1/traces");
    System.setProperty("otel.exporter.otlp.traces.protocol", "http/protobuf");
    System.setProperty("otel.metrics.exporter", "none");
    System.setProperty("meshspan.node.id", "");
    System.setProperty("meshspan.tail.sampling", "off");
    System.setProperty("meshspan.node.lifecycle", "off");
    System.setProperty("meshspan.pause.threshold", "0");
    System.setProperty("meshspan.slow.span.threshold", "0");
    System.setProperty("java.util.logging.SimpleFormatter.format", "meshspan: %5$s%n");
    token("--send-token-file")
        .ifPresent(file -> System.setProperty("meshspan.token.file", file.toString()));
    trust().ifPresent(pem -> System.setProperty("otel.exporter.otlp.certificate", pem.toString()));
    return MeshspanSdk.builder()
        .resourceAttributes(resource)
        .asGlobal(false)
        .atExit(MeshspanSdk.AtExit.NOTHING)
        .shutdownLimit(Duration.ofSeconds(3))
        .start();
  }

  private Optional<Path> token(String option) {
    return file(option)
        .or(() -> file("--token-file"))
        .or(() -> Optional.ofNullable(System.getenv("MESHSPAN_TOKEN_FILE")).map(Path::of));
  }

  private Optional<Path> trust() {
    return file("--ca-cert").or(() -> file("--tls-cert"));
  }

  private Optional<Path> file(String option) {
    return Optional.ofNullable(command.findOption(option).getValue());
  }
}
