package io.meshspan.bench.requests;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.bench.Figures;
import io.meshspan.bench.cost.MeasuredCluster;
import io.meshspan.bench.cost.Usage;
import io.meshspan.bench.process.Http;
import io.meshspan.bench.process.JavaProcess;
import io.meshspan.fixture.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A running Spring PetClinic with its database in memory, and the backend for its traces. */
final class PetClinic implements AutoCloseable {
  /** Its pages with sample data. Each renders a template, and runs statements. */
  private static final List<String> PAGES =
      List.of("/owners/%d", "/owners?lastName=Davis", "/owners/%d/edit", "/owners?page=2");

  private static final int OWNERS = 10;
  private static final Pattern USED_HEAP = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final int port = Ports.free().of("petclinic", 1);
  private final Process process;

  PetClinic(Path jar, List<String> options) throws IOException {
    List<String> arguments = new ArrayList<>(MeasuredCluster.JVM_OPTIONS);
    arguments.addAll(options);
    arguments.addAll(
        List.of("-jar", jar.toString(), "--server.address=127.0.0.1", "--server.port=" + port));
    arguments.addAll(List.of("--logging.level.root=warn", "--spring.main.banner-mode=off"));
    ProcessBuilder builder = JavaProcess.builder(arguments);
    builder
        .environment()
        .put("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:" + backend.otlpHttpPort());
    process = builder.inheritIO().start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  /** Returns whether the request with this number succeeded. Throws if the process has exited. */
  boolean request(long number) throws IOException, InterruptedException {
    String page = PAGES.get((int) (number % PAGES.size()));
    String path = page.replace("%d", Long.toString(1 + number / PAGES.size() % OWNERS));
    try {
      return Http.get("http://127.0.0.1:" + port + path).statusCode() == 200;
    } catch (IOException e) {
      if (process.isAlive()) {
        return false;
      }
      throw new IOException("PetClinic exited with code " + process.exitValue(), e);
    }
  }

  Usage usage() throws IOException {
    return Usage.of(process.toHandle());
  }

  /** Causes a full collection. */
  void addMemoryTo(Figures figures) throws IOException, InterruptedException {
    figures.put("resident MB, with a fixed heap", usage().residentBytes() / 1e6);
    try {
      // glibc keeps tens of megabytes that the compilers have freed; the amount varies.
      var unused = jcmd("System.trim_native_heap");
      figures.put("the same after a trim of the native heap", usage().residentBytes() / 1e6);
      Matcher heap = USED_HEAP.matcher(jcmd("GC.class_histogram"));
      figures.put("live heap, MB", heap.find() ? Long.parseLong(heap.group(1)) / 1e6 : Double.NaN);
    } catch (IOException e) {
      System.err.println(e.getMessage()); // the other figures still hold
    }
  }

  private String jcmd(String command) throws IOException, InterruptedException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    return JavaProcess.outputOf(new ProcessBuilder(jcmd, Long.toString(process.pid()), command));
  }

  @Override
  public void close() {
    process.destroyForcibly();
    backend.close();
  }
}
