package io.meshspan.cli.up;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.common.HeapTrimmer;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code meshspan up}: the backend. */
@Command(
    name = "up",
    header = "Starts the backend for your own application.",
    description = {
      "It receives spans over OTLP and from Zipkin and Jaeger clients, stores them on disk, in"
          + " memory or in ClickHouse, and displays them in its web UI. Ctrl-C stops it."
    },
    abbreviateSynopsis = true,
    footer = {
      "  meshspan up                       keeps spans and findings across restarts",
      "  meshspan up --in-memory           leaves nothing on disk",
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

  @Mixin private BackendOptions options;

  UpCommand() {}

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    BackendConfig config = options.config();
    HeapTrimmer.enable();
    Backend backend = options.storage().start(config);
    Runtime.getRuntime().addShutdownHook(new Thread(backend::close, "meshspan-stop"));
    new StartupMessage(out, config.access()).print(backend);
    options.receiveOptions.notice().ifPresent(out::println);
    out.printf("%s%nPress Ctrl-C to stop.%n", options.storage().description(config, backend));
    new CountDownLatch(1).await(); // until a signal stops the process
    return 0;
  }
}
