package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.FreePorts;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** A process of the runnable jar. */
public final class MeshspanProcess implements AutoCloseable {
  public static final Duration PATIENCE = Duration.ofSeconds(90);
  public static final Path REPOSITORY = repository();
  public static final Path JAR = REPOSITORY.resolve("cli/target/meshspan.jar");
  public static final String DATA_HOME = "XDG_DATA_HOME";

  private final Process process;
  private final Queue<String> out = new ConcurrentLinkedQueue<>();
  private final Queue<String> err = new ConcurrentLinkedQueue<>();
  private final List<Thread> readers = new ArrayList<>();

  private MeshspanProcess(Process process) {
    this.process = process;
    read(process.getInputStream(), out);
    read(process.getErrorStream(), err);
  }

  private static Path repository() {
    Path folder = Path.of("").toAbsolutePath();
    while (!Files.exists(folder.resolve("mvnw"))) {
      folder = folder.getParent();
    }
    return folder;
  }

  public static MeshspanProcess start(String... arguments) {
    return start(new ProcessBuilder(command(JAR, List.of(), arguments)));
  }

  /** Like {@link #start(String...)}, with temporary files and the nodes' data in this folder. */
  public static MeshspanProcess startIn(
      Path folder, Map<String, String> environment, String... arguments) {
    List<String> options = List.of("-Djava.io.tmpdir=" + folder);
    ProcessBuilder builder = new ProcessBuilder(command(JAR, options, arguments));
    builder.environment().putAll(environment);
    return start(builder);
  }

  /** Like {@link #start(String...)}, but loads and verifies each class, as a first start does. */
  public static MeshspanProcess startCold(String... arguments) {
    return start(new ProcessBuilder(java(JAR, List.of(), arguments)));
  }

  public static List<String> command(Path jar, List<String> options, String... arguments) {
    List<String> all = new ArrayList<>(jar.equals(JAR) ? ClassArchive.OPTIONS : List.of());
    all.addAll(options);
    return java(jar, all, arguments);
  }

  /**
   * An archive of the jar's classes, which nearly halves the time of a start. One backend writes it
   * when this JVM first needs it. Windows ends that backend too abruptly, and runs without.
   */
  private static final class ClassArchive {
    static final List<String> OPTIONS = write();

    private static List<String> write() {
      Path archive = Path.of("target", "meshspan-for-tests.jsa").toAbsolutePath();
      List<String> options = List.of("-XX:ArchiveClassesAtExit=" + archive);
      List<String> command = java(JAR, options, "up", "--port-offset", "" + freePortOffset());
      try (MeshspanProcess up = start(new ProcessBuilder(command))) {
        up.awaitOut("Press Ctrl-C to stop").terminate();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
      return Files.exists(archive)
          ? List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off")
          : List.of();
    }
  }

  private static List<String> java(Path jar, List<String> options, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    if (Runtime.version().feature() >= 24) { // like the launcher
      command.add("--sun-misc-unsafe-memory-access=allow");
    }
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")); // it lives for seconds
    command.addAll(options);
    command.addAll(List.of("-jar", jar.toString()));
    command.addAll(List.of(arguments));
    return command;
  }

  /**
   * Returns the mesh processes with data below the folder. Searches all processes, since those
   * whose parent has ended are no longer descendants.
   */
  public static List<ProcessHandle> processesBelow(Path folder) {
    String below = folder + File.separator;
    return ProcessHandle.allProcesses()
        .filter(ProcessHandle::isAlive)
        .filter(
            process ->
                Arrays.stream(process.info().arguments().orElse(new String[0]))
                    .anyMatch(argument -> argument.startsWith(below)))
        .toList();
  }

  /** The process gets an empty folder for user data, unless the builder sets XDG_DATA_HOME. */
  public static MeshspanProcess start(ProcessBuilder builder) {
    Path empty = Path.of("target", "data-home", UUID.randomUUID().toString()).toAbsolutePath();
    if (Objects.equals(builder.environment().get(DATA_HOME), System.getenv(DATA_HOME))) {
      builder.environment().put(DATA_HOME, empty.toString());
    }
    try {
      return new MeshspanProcess(builder.start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void read(InputStream stream, Queue<String> into) {
    Thread reader =
        new Thread(
            () -> {
              try (BufferedReader lines =
                  new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                lines.lines().forEach(into::add);
              } catch (IOException | UncheckedIOException e) {
                into.add(e.toString());
              }
            });
    reader.setDaemon(true);
    reader.start();
    readers.add(reader);
  }

  public MeshspanProcess awaitOut(String text) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> out().contains(text) || !process.isAlive());
    if (!out().contains(text)) {
      throw new AssertionError("ended without \"" + text + "\":\n" + out() + err());
    }
    return this;
  }

  public int awaitEnd() throws InterruptedException {
    if (!process.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new AssertionError("still running:\n" + out() + err());
    }
    for (Thread reader : readers) {
      reader.join();
    }
    return process.exitValue();
  }

  /** Ends the process with SIGTERM, or at once on Windows, which has no signals. */
  public void terminate() throws InterruptedException {
    int expected = process.supportsNormalTermination() ? 143 : 1;
    process.toHandle().destroy(); // Process.destroy would also close its output
    assertThat(awaitEnd()).as("ended by a signal").isEqualTo(expected);
  }

  public Process process() {
    return process;
  }

  public String out() {
    return String.join("\n", out);
  }

  public String err() {
    return String.join("\n", err);
  }

  /** Returns an offset at which all ports of the backend and of nine nodes are free. */
  public static int freePortOffset() {
    return FreePorts.offsetForMesh();
  }

  static boolean canListenOn(int port) {
    try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
