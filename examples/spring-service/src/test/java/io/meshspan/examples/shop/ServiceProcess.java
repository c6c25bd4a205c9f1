package io.meshspan.examples.shop;

import static org.awaitility.Awaitility.await;

import io.meshspan.api.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** The packaged example in a small JVM. It keeps its port and its log file across restarts. */
final class ServiceProcess implements AutoCloseable {
  private static final Path JAR = Path.of("target", "shop.jar");

  private final int port = FreePorts.one();
  private final Path log;
  private final List<String> settings;
  private Process process;

  ServiceProcess(String name, List<String> settings) {
    this.log = Path.of("target", name + ".log");
    this.settings = settings;
  }

  /** Returns at once; see {@link #awaitReady}. */
  void start(String... moreSettings) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));
    command.addAll(List.of("-jar", JAR.toString(), "--server.port=" + port));
    command.addAll(settings);
    command.addAll(List.of(moreSettings));
    ProcessBuilder.Redirect output =
        process == null
            ? ProcessBuilder.Redirect.to(log.toFile())
            : ProcessBuilder.Redirect.appendTo(log.toFile());
    process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output).start();
  }

  /** Waits for the health check to pass, as a load balancer does. */
  void awaitReady() {
    RestClient client = RestClient.create();
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(250))
        .failFast("The service has ended; see " + log, () -> !process.isAlive())
        .ignoreExceptionsInstanceOf(RestClientException.class)
        .until(
            () ->
                client
                    .get()
                    .uri(url() + "/actuator/health")
                    .retrieve()
                    .toBodilessEntity()
                    .getStatusCode()
                    .is2xxSuccessful());
  }

  URI url() {
    return URI.create("http://localhost:" + port);
  }

  Process process() {
    return process;
  }

  /** Shuts the service down in order. It can be started again. */
  @Override
  public void close() {
    if (process == null) {
      return;
    }
    process.destroy();
    try {
      if (!process.waitFor(30, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
