package io.meshspan.cli.up;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Ports;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.page.TraceLink;
import io.meshspan.backend.sampling.SamplingStrategies;
import io.meshspan.cli.common.HeapTrimmer;
import io.meshspan.cli.common.PortOffset;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.common.VersionProvider;
import io.meshspan.cli.findings.SettingsOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code meshspan up}: the backend. */
@Command(
    name = "up",
    header = "Starts the backend for your own application.",
    description = {
      "It receives spans over OTLP and from Zipkin and Jaeger clients, stores them in memory, a"
          + " directory or ClickHouse, and displays them in its web UI. Ctrl-C stops it."
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionProvider.class,
    footerHeading = "%nExamples:%n",
    footer = {
      "  meshspan up",
      "  meshspan up --data spans          keeps spans across restarts",
      "  meshspan up --data spans --keep-for 3d --keep-bytes 5g",
      "                                    for at most 3 days and 5 GiB",
      "  meshspan up --store clickhouse=http://ch-1:8123,http://ch-2:8123",
      "                                    shares its spans with other backends",
      "  meshspan up --port-offset 1000    web UI on port 17686, OTLP on 5317 and 5318",
      "  meshspan up --alertmanager http://localhost:9093",
      "                                    sends incidents as alerts",
      "  meshspan up --listen 0.0.0.0 --token-file token --send-token-file send-token \\",
      "      --tls-cert cert.pem --tls-key key.pem",
      "                                    for access over the network"
    })
public final class UpCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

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

  @Mixin private SettingsOption diagnosisSettings;

  @Mixin private AlertOptions alertOptions;

  @Mixin
  private final ReceiveOptions receiveOptions =
      new ReceiveOptions(Runtime.getRuntime().maxMemory());

  @Mixin private StorageOptions storageOptions;

  @Mixin private AccessOptions accessOptions;

  UpCommand() {}

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    Access access = accessOptions.access();
    BackendConfig config = config(access);
    HeapTrimmer.enable();
    ClassArchive.writeIfRequested();
    Backend backend = Backend.start(config);
    Runtime.getRuntime().addShutdownHook(new Thread(backend::close, "meshspan-stop"));
    new StartupMessage(out, access).print(backend);
    receiveOptions.notice().ifPresent(out::println);
    out.printf("%s%nPress Ctrl-C to stop.%n", storageOptions.description(config, backend));
    out.flush();
    new CountDownLatch(1).await(); // until a signal stops the process
    return 0;
  }

  private BackendConfig config(Access access) {
    BackendConfig config =
        BackendConfig.on(Ports.withOffset(portOffset.value()))
            .withAccess(access)
            .withMessageLimit(receiveOptions.limit())
            .withSampling(strategies())
            .withDiagnosis(diagnosisSettings.read())
            .withAlerting(alertOptions.config(System.getenv()));
    return storageOptions.applyTo(traceLink == null ? config : config.withTraceLink(traceLink()));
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
