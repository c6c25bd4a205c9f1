package io.meshspan.cli.up;

import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Ports;
import io.meshspan.backend.family.Families;
import io.meshspan.backend.page.LogsLink;
import io.meshspan.backend.page.TraceLink;
import io.meshspan.backend.sampling.SamplingStrategies;
import io.meshspan.cli.common.PortOffset;
import io.meshspan.cli.common.TrustedCertificates;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.family.FamiliesOption;
import io.meshspan.cli.findings.SettingsOption;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of a command that starts a backend. */
public final class BackendOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private PortOffset portOffset;

  @Option(
      names = "--sampling",
      paramLabel = "FILE",
      description =
          "Sampling strategies for Jaeger clients, in the format of Jaeger's strategies file"
              + " (default: sample everything). Changes apply at once.")
  private Path sampling;

  @Option(
      names = "--trace-link",
      paramLabel = "URL",
      description =
          "Address of a trace in another backend that has the same spans, with {traceId} for its"
              + " id. The web UI and MCP's tools offer it, also for traces that are no longer stored.")
  private String traceLink;

  @Option(
      names = "--logs-link",
      paramLabel = "URL",
      description =
          "Address of a search in your log store, with {traceId}, {spanId}, {node} or {service}, and"
              + " optionally {start} and {end}. The web UI offers it at traces, spans and nodes. Repeatable.")
  private List<String> logsLinks = new ArrayList<>();

  @Option(
      names = "--outbound-ca-cert",
      paramLabel = "FILE",
      description =
          "CA certificates in PEM to trust besides the JDK's, for the webhook, Alertmanager, the"
              + " language model and --sso-keys.")
  private Path outboundCaCertificates;

  @Mixin private SettingsOption diagnosisSettings;
  @Mixin private FamiliesOption families;

  @Mixin final ReceiveOptions receiveOptions = new ReceiveOptions(Runtime.getRuntime().maxMemory());

  @Mixin(name = "Storage")
  private StorageOptions storageOptions;

  @Mixin(name = "Network access")
  private AccessOptions accessOptions;

  @Mixin(name = "Alerts")
  private AlertOptions alertOptions;

  @Mixin(name = "Language model")
  private ModelOptions modelOptions;

  BackendOptions() {}

  public BackendConfig config() {
    return config(Ports.withOffset(portOffset.value()));
  }

  public BackendConfig config(Ports ports) {
    if (outboundCaCertificates != null) {
      HttpsURLConnection.setDefaultSSLSocketFactory(
          TrustedCertificates.read("--outbound-ca-cert", outboundCaCertificates, spec.commandLine())
              .withJdkCertificates()
              .context()
              .getSocketFactory());
    }
    Families known = families.read();
    BackendConfig config =
        BackendConfig.on(ports)
            .withAccess(accessOptions.access())
            .withMessageLimit(receiveOptions.limit())
            .withSampling(strategies())
            .withLogsLinks(logsLinks())
            .withFamilies(known, diagnosisSettings.read(known.kinds()))
            .withAlerting(alertOptions.config(System.getenv()))
            .withModel(modelOptions.model(System.getenv()));
    return storageOptions.applyTo(traceLink == null ? config : config.withTraceLink(traceLink()));
  }

  public StorageOptions storage() {
    return storageOptions;
  }

  private List<LogsLink> logsLinks() {
    try {
      return logsLinks.stream().map(LogsLink::new).toList();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--logs-link: " + e.getMessage());
    }
  }

  private TraceLink traceLink() {
    try {
      return new TraceLink(traceLink);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--trace-link: " + e.getMessage());
    }
  }

  private SamplingStrategies strategies() {
    if (sampling == null) {
      return SamplingStrategies.everything();
    }
    try {
      return SamplingStrategies.ofFile(sampling);
    } catch (NoSuchFileException e) {
      throw new UserErrorException("--sampling: there is no file " + sampling, e);
    } catch (IOException | IllegalArgumentException e) {
      throw new UserErrorException("--sampling: " + sampling + " is invalid: " + e.getMessage(), e);
    }
  }
}
