package io.meshspan.bench.requests;

import io.meshspan.bench.Arguments;
import io.meshspan.bench.Figures;
import io.meshspan.bench.cost.Usage;
import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.Poll;
import io.meshspan.cli.common.DurationConverter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code bench/run petclinic}: three instances of Spring PetClinic run OpenTelemetry's agent and
 * serve the same requests. One also has Meshspan's extension.
 */
@Command(name = "petclinic")
public final class PetClinicBench implements Callable<Integer> {
  /** At the steady rate, the compilers first work off their backlog. */
  private static final Duration SETTLING = Duration.ofSeconds(30);

  private static final Duration MEASURED = Duration.ofMinutes(2);
  private static final List<String> NAMES = List.of("extension", "control 1", "control 2");

  /**
   * Spring Boot throws an exception for each nested jar that lacks a resource. In some JVMs, C2
   * does not inline the throwing method into the catching one, and requests take a sixth longer.
   */
  private static final List<String> FORCED_INLINING =
      List.of(
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=inline,*.JarUrlConnection::getInputStream",
          "-XX:CompileCommand=inline,*.JarUrlConnection::throwFileNotFound");

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "JAR")
  private Path jar;

  @Option(names = "--rate", defaultValue = "50")
  private int rate;

  @Option(names = "--warm-up", defaultValue = "5m", converter = DurationConverter.class)
  private Duration warmUp;

  @Option(names = "--no-forced-inlining")
  private boolean leavesInliningToJit;

  /** In the order of their names. */
  private final List<PetClinic> instances = new ArrayList<>();

  private final Random random = new Random(1);

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments.require(spec, Files.isRegularFile(jar), jar + " is not a file; name PetClinic's jar");
    Arguments.require(spec, rate >= 1, "--rate: must be 1 or more, not " + rate);
    Arguments.require(spec, Usage.isSupported(), "this benchmark needs Linux's /proc");
    List<String> control = new ArrayList<>(leavesInliningToJit ? List.of() : FORCED_INLINING);
    control.add(JavaProcess.agentOption());
    List<String> extended = new ArrayList<>(control);
    extended.add(JavaProcess.AGENT_EXTENSION);
    try {
      for (List<String> options : List.of(extended, control, control)) {
        instances.add(new PetClinic(jar, options));
      }
      for (PetClinic instance : instances) {
        Poll.until("PetClinic answers", () -> instance.request(0));
      }
      load(warmUp, 0);
      load(SETTLING, TimeUnit.SECONDS.toNanos(1) / rate);
      System.out.printf("%n%s", Figures.table(measure()));
    } finally {
      instances.forEach(PetClinic::close);
    }
    return 0;
  }

  /** Sends each request to all instances, in a random order. Returns the number of requests. */
  private long load(Duration time, long intervalNanos) throws IOException, InterruptedException {
    List<PetClinic> order = new ArrayList<>(instances);
    long start = System.nanoTime();
    long count = 0;
    for (; System.nanoTime() - start < time.toNanos(); count++) {
      TimeUnit.NANOSECONDS.sleep(start + count * intervalNanos - System.nanoTime());
      Collections.shuffle(order, random);
      for (PetClinic instance : order) {
        if (!instance.request(count)) {
          throw new IOException("PetClinic has failed a request; see its log above");
        }
      }
    }
    return count;
  }

  private List<Figures> measure() throws IOException, InterruptedException {
    List<Usage> usage = new ArrayList<>();
    List<Long> spans = new ArrayList<>();
    for (PetClinic instance : instances) {
      usage.add(instance.usage());
      spans.add(instance.backend.spansReceived());
    }
    double requests = (double) load(MEASURED, TimeUnit.SECONDS.toNanos(1) / rate);
    List<Figures> all = NAMES.stream().map(Figures::new).toList();
    for (int i = 0; i < all.size(); i++) {
      Usage used = instances.get(i).usage().since(usage.get(i));
      double micros = 1e6 / requests;
      Figures figures = all.get(i);
      figures.put("requests a second", requests / (double) MEASURED.toSeconds());
      figures.put(
          "spans a request", (instances.get(i).backend.spansReceived() - spans.get(i)) / requests);
      figures.put("CPU µs a request", micros * used.cpuSeconds());
      figures.put("of these, request threads", micros * used.seconds(it -> it.startsWith("http-")));
      figures.put("the JIT compilers", micros * used.compilerSeconds());
      figures.put("Meshspan's threads", micros * used.seconds(it -> it.startsWith("meshspan")));
    }
    for (int i = 0; i < all.size(); i++) {
      instances.get(i).addMemoryTo(all.get(i));
    }
    return all;
  }
}
