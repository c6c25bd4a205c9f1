package io.meshspan.bench.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.bench.faults.ObservedBackend;
import io.meshspan.bench.faults.ReportedFinding;
import io.meshspan.bench.faults.Score;
import io.meshspan.bench.faults.Timetable;
import io.meshspan.bench.process.JavaProcess;
import io.meshspan.fixture.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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
      Instant begin = end.minus(Duration.ofMinutes(run.path("minutes").asInt()));
      Timetable timetable =
          DemoFaults.read(each.resolve("faults.jsonl"), run.path("nodes").asInt(), begin, end);
      score.add(each.getFileName().toString(), timetable, ReportedFinding.listOf(findings));
    }
    System.out.println(score.text());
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
    int port = 16_686 + offset;
    String page = "http://" + Ports.HOST + ":" + port;
    Path log = directory.resolve("demo.log");
    List<String> arguments =
        List.of(
            "demo",
            "--nodes=" + nodes,
            "--faults=" + faults,
            "--data=" + directory,
            "--port-offset=" + offset,
            "--for=" + (minutes + 10) + "m");
    Process demo =
        JavaProcess.meshspan(arguments)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(demo::destroy));
    Instant end = Instant.now().plus(Duration.ofMinutes(minutes));
    while (!Ports.isOpen(port)) {
      keepRunning(demo, Duration.ofMillis(200), log);
    }
    try (ObservedBackend backend = new ObservedBackend(page)) {
      if (isRestarting) {
        restartNodes(demo);
      }
      keepRunning(demo, Duration.between(Instant.now(), end), log);
      ObjectNode run =
          JSON.createObjectNode()
              .put("nodes", nodes)
              .put("minutes", minutes)
              .put("end", Instant.now().toString());
      run.set("findings", backend.findings());
      Files.writeString(directory.resolve(RUN), run.toPrettyString());
      if (!skipsSpans) {
        String file = directory.resolve(SPANS).toString();
        var unused = meshspan("export", "--endpoint", page, "--since", "24h", file);
      }
    } finally {
      demo.destroy();
      demo.waitFor();
    }
    return directory;
  }

  private static void keepRunning(Process demo, Duration time, Path log)
      throws IOException, InterruptedException {
    if (demo.waitFor(time.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new IOException("the demo ended early; see " + log);
    }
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
    return outputOf(JavaProcess.meshspan(List.of(arguments)));
  }

  static byte[] outputOf(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    byte[] output = process.getInputStream().readAllBytes();
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command.command()) + " failed");
    }
    return output;
  }
}
