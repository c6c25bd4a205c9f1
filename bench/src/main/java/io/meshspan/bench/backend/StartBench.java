package io.meshspan.bench.backend;

import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.Poll;
import io.meshspan.bench.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how soon {@code meshspan up --data} answers, beside a JVM that does nothing. */
@Command(name = "start")
public final class StartBench implements Callable<Integer> {
  private static final int ROUNDS = 9;
  private static final Path CLASS_DATA = Path.of("cli", "target", "class-data");

  @Option(names = "--peers")
  private Optional<Path> peers = Optional.empty();

  /** The JVM that does nothing. */
  public static final class Empty {
    private Empty() {}

    public static void main(String[] arguments) {}
  }

  @Override
  public Integer call() throws Exception {
    BackendUnderTest meshspan = MeshspanBackend.STANDARD;
    double bare = median(StartBench::bareJvm);
    System.out.printf("| median of %d | seconds | ratio |%n|---|---|---|%n", ROUNDS);
    print("a JVM that does nothing", bare, bare);
    for (Path archive : archives()) {
      Files.delete(archive);
    }
    print("Meshspan, the first time", median(() -> start(meshspan, () -> true)), bare);
    start(meshspan, () -> !archives().isEmpty());
    print("Meshspan, from then on", median(() -> start(meshspan, () -> true)), bare);
    if (peers.isPresent()) {
      var peer = new VictoriaTracesBackend(peers.get().resolve("victoria-traces").toAbsolutePath());
      print(peer.name(), median(() -> start(peer, () -> true)), bare);
    }
    return 0;
  }

  private static List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(Files.createDirectories(CLASS_DATA))) {
      return files.filter(file -> file.toString().endsWith("-up.jsa")).toList();
    }
  }

  private static double bareJvm() throws IOException, InterruptedException {
    long started = System.nanoTime();
    List<String> arguments = List.of("-cp", "bench/target/classes", Empty.class.getName());
    var unused = JavaProcess.outputOf(JavaProcess.builder(arguments));
    return (System.nanoTime() - started) / 1e9;
  }

  private static double start(BackendUnderTest backend, Poll.Condition mayStop)
      throws IOException, InterruptedException {
    try (TemporaryDirectory directory = TemporaryDirectory.create();
        BackendProcess process = new BackendProcess(backend, directory.path())) {
      Poll.until("Meshspan has written an archive of its classes", mayStop);
      return process.startSeconds();
    }
  }

  private static double median(Callable<Double> start) throws Exception {
    double[] seconds = new double[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
      seconds[i] = start.call();
    }
    Arrays.sort(seconds);
    return seconds[ROUNDS / 2];
  }

  private static void print(String what, double seconds, double bare) {
    System.out.printf(Locale.ROOT, "| %s | %.3f | %.1fx |%n", what, seconds, seconds / bare);
  }
}
