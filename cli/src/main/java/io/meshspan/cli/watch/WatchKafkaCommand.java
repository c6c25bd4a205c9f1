package io.meshspan.cli.watch;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.PortInUseException;
import io.meshspan.backend.Ports;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.findings.FindingText;
import io.meshspan.cli.findings.FindingWatch;
import io.meshspan.cli.up.BackendOptions;
import io.meshspan.sdk.FlushResult;
import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.watcher.kafka.KafkaWatcher;
import io.meshspan.watcher.kafka.connection.KafkaConnection;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code meshspan watch kafka}: a watcher, and a backend unless one is running. */
@Command(
    name = "kafka",
    header = "Reads a cluster's metadata, and says what is wrong.",
    description = "Starts a backend with the options of \"up\", and prints findings until Ctrl-C.",
    abbreviateSynopsis = true,
    sortOptions = false)
final class WatchKafkaCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      required = true,
      description = "One or more brokers, separated by commas.")
  private String servers;

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "The client.properties of Kafka's own tools, for TLS and logins.")
  private Optional<Path> clientConfig = Optional.empty();

  @Option(
      names = "--login-jar",
      paramLabel = "JAR",
      description = "A jar with a login module, such as that of Amazon MSK. Can be repeated.")
  private List<Path> loginJars = List.of();

  @Option(
      names = "--once",
      description =
          "Prints what is wrong now, and ends. Exit codes: 0 nothing found, 1 cluster not read, 2 invalid command line, 3 alerts, 4 only hints, 5 no alerts but some facts not read.")
  private boolean isOnce;

  @Option(names = "--json", description = "Like --once, but prints one JSON document.")
  private boolean isJson;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description =
          "Sends to a running backend, such as http://host:4318, with the first token of --token-file.")
  private URI endpoint;

  @Option(
      names = "--ca-cert",
      paramLabel = "FILE",
      description = "The certificate or CA of the backend at --endpoint, in PEM.")
  Path caCertificate;

  @Mixin private WatcherOptions watcherOptions;
  @Mixin private BackendOptions backendOptions;

  /** What was started last is stopped first, so that the watcher's last span is delivered. */
  private final Deque<Runnable> stops = new ConcurrentLinkedDeque<>();

  @Override
  public Integer call() throws InterruptedException {
    isOnce |= isJson;
    checkOptions();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stops.forEach(Runnable::run)));
    Callable<KafkaConnection> open = () -> KafkaConnection.open(servers, clientConfig, loginJars);
    var connecting = new FutureTask<>(open);
    new Thread(connecting, "meshspan-connect").start();
    Destination destination =
        endpoint == null ? startBackend() : new Destination(spec, endpoint, Optional.empty());
    if (endpoint != null) {
      destination.check();
    }
    while (true) {
      try {
        return watch(connecting.get(), destination);
      } catch (ExecutionException e) {
        String problem = e.getCause().getMessage();
        // After a restart during an outage, the backend must stay up for its alerts.
        if (!destination.hasAlerts()) {
          throw new UserErrorException(problem, e);
        }
        spec.commandLine().getErr().println("meshspan: will retry: " + Printable.line(problem));
        Thread.sleep(10_000);
        connecting = new FutureTask<>(open);
        connecting.run();
      }
    }
  }

  private void checkOptions() {
    if (isOnce && endpoint != null) {
      throw new ParameterException(spec.commandLine(), "--once and --json take no --endpoint");
    }
    var usable =
        isOnce ? List.of("--diagnosis-settings", "--port-offset") : List.of("--token-file");
    for (OptionSpec option : spec.mixins().get("backendOptions").options()) {
      String name = option.longestName();
      if ((isOnce || endpoint != null)
          && !option.stringValues().isEmpty()
          && !usable.contains(name)) {
        String mode = isOnce ? "--once or --json" : "--endpoint; pass it to the running backend";
        throw new ParameterException(spec.commandLine(), name + " does not apply with " + mode);
      }
    }
  }

  private Destination startBackend() {
    BackendConfig config = isOnce ? backendOptions.config(Ports.free()) : backendOptions.config();
    var storage = backendOptions.storage();
    try {
      Backend backend = storage.start(config);
      stops.push(backend::close);
      if (!isOnce) {
        spec.commandLine().getOut().println(storage.description(config, backend));
      }
      URI page = URI.create(config.access().pageUrl(backend.queryPort()));
      URI otlp = URI.create(config.access().url(backend.otlpHttpPort()));
      return new Destination(spec, otlp, Optional.of(page));
    } catch (PortInUseException e) {
      String flag = "--endpoint " + config.access().url(config.ports().otlpHttp());
      throw new UserErrorException(e.getMessage() + " If that is Meshspan, use " + flag, e);
    }
  }

  private int watch(KafkaConnection connection, Destination destination)
      throws InterruptedException {
    stops.push(connection::close);
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    var watcher =
        new KafkaWatcher(
            connection,
            watcherOptions.config(),
            text -> err.println("meshspan: " + Printable.line(text)));
    MeshspanSdk sdk = destination.startSdk(watcher.resourceAttributes());
    stops.push(sdk::close);
    AtomicLong firstExport = new AtomicLong();
    sdk.onExport(spans -> firstExport.compareAndSet(0, System.nanoTime()));
    watcher.start(sdk.meshspan());
    stops.push(watcher::close);
    String cluster = Printable.line(connection.clusterId());
    if (!isOnce) {
      String place =
          destination.page().map(url -> "Web UI: " + url).orElse("Sending to " + endpoint);
      out.printf("Watching the cluster %s. Press Ctrl-C to stop.%n%s%n%n", cluster, place);
    }
    if (endpoint != null) {
      new CountDownLatch(1).await(); // until a signal stops the process
    }
    watcher.omitStopInOutage(); // its backend stops too, and comes back with it
    var client = destination.queries();
    String namespace = watcher.resourceAttributes().get("service.namespace");
    // The first query takes a second longer, so it runs while the watcher reads.
    var unused = ClusterSummary.read(client, cluster, namespace);
    Optional<String> error = watcher.awaitFirstReadings();
    if (isOnce && error.isPresent()) {
      throw new UserErrorException("the cluster cannot be read: " + error.get());
    }

    if (!(sdk.flush(Duration.ofSeconds(30)) instanceof FlushResult.Complete)) {
      throw new UserErrorException("the readings did not reach the backend; see the errors above");
    }
    // Partitions must be offline for 5 s, and the rules need two evaluations after the last span.
    Thread.sleep(Math.max(1_200, 6_500 - (System.nanoTime() - firstExport.get()) / 1_000_000));

    ClusterSummary summary = ClusterSummary.read(client, cluster, namespace);
    var text =
        new FindingText(
            summary.json(),
            Clock.system(ZoneId.systemDefault()),
            destination.page().filter(any -> !isOnce));
    out.println(
        isJson ? Printable.json(summary.json().toPrettyString()) : summary.text() + text.ofAll());
    if (!isOnce) {
      new FindingWatch(client, summary.json().get("findings"))
          .run(finding -> !out.printf("%n%s%n", text.of(finding)).checkError(), notice -> {});
    }
    return isOnce ? summary.exitCode() : 0;
  }
}
