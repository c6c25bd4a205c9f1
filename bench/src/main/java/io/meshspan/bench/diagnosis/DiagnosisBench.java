package io.meshspan.bench.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.bench.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a demo with random faults, and scores its findings. Also scores earlier runs. */
@Command(name = "diagnosis")
public final class DiagnosisBench implements Callable<Integer> {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String SPANS = "spans.jsonl";
  private static final String RUN = "run.json";

  @Option(names = "--nodes", defaultValue = "5")
  private int nodes;

  @Option(names = "--minutes", defaultValue = "20")
  private int minutes;

  @Option(names = "--faults", paramLabel = "on:SEED|off|FILE", defaultValue = "on:1")
  private String faults;

  @Option(names = "--into", paramLabel = "DIR")
  private Path into;

  @Option(names = "--rolling-restart")
  private boolean isRestarting;

  @Option(names = "--no-spans")
  private boolean skipsSpans;

  @Option(names = "--replay")
  private boolean isReplay;

  @Parameters(paramLabel = "DIR")
  private List<Path> recordings = List.of();

  DiagnosisBench() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    Score score = new Score();
    for (Path each : recordings.isEmpty() ? List.of(record()) : recordings) {
      JsonNode run = JSON.readTree(each.resolve(RUN).toFile());
      JsonNode findings =
          isReplay
              ? JSON.readTree(meshspan("findings", "--json", each.resolve(SPANS).toString()))
              : run.path("findings");
      Instant end = Instant.parse(run.path("end").asText());
      List<InjectedFault> all = InjectedFault.read(each.resolve("faults.jsonl"));
      // The run has cut short the time of its last faults, and so their findings do not count.
      Instant cut =
          all.stream()
              .filter(fault -> fault.deadline().isAfter(end))
              .map(InjectedFault::begin)
              .min(Comparator.naturalOrder())
              .orElse(end);
      score.add(
          each.getFileName().toString(),
          all.stream().filter(fault -> fault.begin().isBefore(cut)).toList(),
          findings
              .valueStream()
              .filter(finding -> Instant.parse(finding.path("foundAt").asText()).isBefore(cut))
              .toList(),
          run.path("nodes").asInt(),
          Duration.ofMinutes(run.path("minutes").asInt()));
    }
    System.out.println(score.table());
    return 0;
  }

  private Path record() throws IOException, InterruptedException {
    Path directory =
        into != null ? into : Files.createTempDirectory(Path.of("bench", "target"), "diagnosis-");
    if (Files.exists(directory.resolve("faults.jsonl")) || Files.exists(directory.resolve(RUN))) {
      throw new IOException(directory + " has an earlier run; choose another folder");
    }
    Files.createDirectories(directory);
    System.out.println("Recording " + minutes + " minutes into " + directory);
    // Up to port 32767, above which systems choose ports for connections.
    int offset = ThreadLocalRandom.current().nextInt(10_000, 15_000);
    String page = "http://127.0.0.1:" + (16_686 + offset);
    Path log = directory.resolve("demo.log");
    Process demo =
        command(
                "demo",
                "--nodes",
                "" + nodes,
                "--faults",
                faults,
                "--data",
                directory.toString(),
                "--port-offset",
                "" + offset,
                "--for",
                (minutes + 10) + "m")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(demo::destroy));
    try {
      Instant end = Instant.now().plus(Duration.ofMinutes(minutes));
      if (isRestarting) {
        restartNodes(demo);
      }
      if (demo.waitFor(Duration.between(Instant.now(), end).toSeconds(), TimeUnit.SECONDS)) {
        throw new IOException("the demo ended early; see " + log);
      }
      ObjectNode run =
          JSON.createObjectNode()
              .put("nodes", nodes)
              .put("minutes", minutes)
              .put("end", Instant.now().toString());
      run.set("findings", JSON.readTree(meshspan("findings", "--json", "--endpoint", page)));
      Files.writeString(directory.resolve(RUN), run.toPrettyString());
      if (!skipsSpans) {
        var unused =
            meshspan(
                "export",
                "--endpoint",
                page,
                "--since",
                "24h",
                directory.resolve(SPANS).toString());
      }
    } finally {
      demo.destroy();
      demo.waitFor();
    }
    return directory;
  }

  /** Asks one node after the other to stop, evenly over the run. The demo starts each again. */
  private void restartNodes(Process demo) throws InterruptedException {
    for (int number = 1;
        number <= nodes && !demo.waitFor(60L * minutes / (nodes + 1), TimeUnit.SECONDS);
        number++) {
      String name = "node-" + number;
      demo.children()
          .filter(child -> List.of(child.info().arguments().orElse(new String[0])).contains(name))
          .findFirst()
          .orElseThrow(() -> new IllegalStateException("cannot find the process of " + name))
          .destroy();
      System.out.println("Stopped " + name + " at " + Instant.now());
    }
  }

  private static byte[] meshspan(String... arguments) throws IOException, InterruptedException {
    Process process = command(arguments).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    byte[] output = process.getInputStream().readAllBytes();
    if (process.waitFor() != 0) {
      throw new IOException("meshspan " + String.join(" ", arguments) + " failed");
    }
    return output;
  }

  private static ProcessBuilder command(String... arguments) {
    return JavaProcess.meshspan(List.of(arguments));
  }
}
