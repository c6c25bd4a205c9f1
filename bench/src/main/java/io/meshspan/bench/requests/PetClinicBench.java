package io.meshspan.bench.requests;

import static io.meshspan.bench.cost.Rounds.format;

import io.meshspan.bench.Arguments;
import io.meshspan.bench.cost.Flow;
import io.meshspan.bench.cost.Round;
import io.meshspan.bench.cost.Rounds;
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
  private static final Duration WINDOW = Duration.ofSeconds(30);
  private static final int WINDOWS = 6;

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "JAR")
  private Path jar;

  @Option(names = "--rate", defaultValue = "50")
  private int rate;

  @Option(names = "--warm-up", defaultValue = "6m", converter = DurationConverter.class)
  private Duration warmUp;

  /** The one with the extension is first. */
  private final List<PetClinic> instances = new ArrayList<>();

  private final Random random = new Random(1);
  private long sent;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments.require(spec, Files.isRegularFile(jar), jar + " is not a file; name PetClinic's jar");
    Arguments.require(spec, rate >= 1, "--rate: must be 1 or more, not " + rate);
    Arguments.require(spec, Usage.isSupported(), "this benchmark needs Linux's /proc");
    String agent = JavaProcess.agentOption();
    try {
      instances.add(new PetClinic(jar, List.of(agent, JavaProcess.AGENT_EXTENSION)));
      instances.add(new PetClinic(jar, List.of(agent)));
      instances.add(new PetClinic(jar, List.of(agent)));
      for (PetClinic instance : instances) {
        Poll.until("PetClinic answers", () -> instance.request(0));
      }
      load(warmUp, 0);
      load(WINDOW, TimeUnit.SECONDS.toNanos(1) / rate); // for the compilers' backlog
      List<Round> windows = new ArrayList<>();
      while (windows.size() < WINDOWS) {
        windows.add(measure());
      }
      report(windows);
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
    for (; System.nanoTime() - start < time.toNanos(); count++, sent++) {
      TimeUnit.NANOSECONDS.sleep(start + count * intervalNanos - System.nanoTime());
      Collections.shuffle(order, random);
      for (PetClinic instance : order) {
        if (!instance.request(sent)) {
          throw new IOException("request " + sent + " has failed");
        }
      }
    }
    return count;
  }

  private Round measure() throws IOException, InterruptedException {
    List<Usage> usage = new ArrayList<>();
    for (PetClinic instance : instances) {
      usage.add(instance.usage());
    }
    long spans = instances.get(0).backend.spansReceived();
    long requests = load(WINDOW, TimeUnit.SECONDS.toNanos(1) / rate);
    for (int i = 0; i < usage.size(); i++) {
      usage.set(i, instances.get(i).usage().since(usage.get(i)));
    }
    double seconds = (double) WINDOW.toSeconds();
    Flow flow =
        new Flow(requests / seconds, (instances.get(0).backend.spansReceived() - spans) / seconds);
    return new Round(usage.get(0), usage.subList(1, 3), seconds, flow, true);
  }

  private void report(List<Round> windows) throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>(Rounds.table(windows, "OpenTelemetry's agent alone"));
    lines.add("Requests a second: " + Rounds.each(windows, "%.0f", Round::rate));
    lines.add("Spans a second: " + Rounds.each(windows, "%.0f", each -> each.flow().spans()));
    lines.add(
        format(
            "Processor time %.3fx, at most %.2fx: %s",
            Rounds.meanRatio(windows, Usage::cpuSeconds),
            Rounds.MAX_CPU_RATIO,
            Rounds.cpuVerdict(windows, rate, Rounds.MAX_CPU_RATIO)));
    for (PetClinic instance : instances) {
      lines.add(
          format(
              "%s: %,d spans for %,d requests; %s",
              instance == instances.get(0) ? "With the extension" : "Control",
              instance.backend.spansReceived(),
              sent,
              instance.memory()));
    }
    System.out.println(String.join("\n", lines));
  }
}
